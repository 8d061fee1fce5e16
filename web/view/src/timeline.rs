//! The timeline's data: event density over time, and marks for faults and key events.
//!
//! The data is built incrementally: each call of [`Timeline::catch_up`] reads only new events.
//! Events are counted in buckets of equal width, which doubles when the run outgrows them, so
//! memory is bounded for runs of any length.

pub mod labels;
mod key_events;
mod marks;
pub(crate) mod periods;

use crate::term_history::TermHistory;
use crate::text::Text;
use key_events::KeyEvents;
use periods::{Condition, Periods};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard_api::scenario::Step;
use switchyard_api::trace::{Event, EventKind, Site, Trace};

/// The maximum number of buckets. At least half of them are in use once their width has doubled.
const BUCKETS_MAX: usize = 512;
/// The number of periods in which the tasks that a worker got are counted.
const PICK_PERIODS: usize = 64;
/// The number of initial workers for which those tasks are counted.
pub(crate) const PICKED_WORKERS_MAX: usize = 64;
/// The maximum number of marks. Later ones are dropped.
const MARKS_MAX: usize = 200;
/// The number of initial tasks whose arrivals are recorded, so that a task can be named before it
/// arrives.
const ARRIVALS_MAX: usize = 256;

/// The kind of event that a timeline mark represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A node crashed, or a safety property was violated.
    Crash,
    /// The failure detector declared a node down, or another fault occurred.
    Down,
    /// A fault or a transition ended: for example, a node restarted, the network healed or a drain
    /// finished.
    Recovered,
    /// A new leader was elected.
    Elected,
    /// A change that is neither a fault nor a recovery, such as a new policy, a node joining or
    /// leaving, scaling, or a job's next stage.
    Change,
}

/// The event density and marks of one branch (an alternative history of a run).
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// The version of the branch that this data describes, from
    /// [`switchyard_api::session::Session::revision`].
    revision: u64,
    /// The sequence number of the first event that has not been read.
    next_seq: Seq,
    /// The width of a bucket in microseconds. Invariant: a power of two.
    bucket_width: u64,
    /// The number of events in each bucket.
    counts: Vec<u32>,
    /// The number of tasks that each worker got in each period of [`Self::pick_period`].
    picks: Vec<[u32; PICK_PERIODS]>,
    last_event_at: Time,
    marks: Vec<TimelineMark>,
    pub(crate) key_events: KeyEvents,
    pub(crate) periods: Periods,
    term_history: TermHistory,
    /// The task class and arrival time of each of the first tasks.
    arrivals: Vec<(ClassId, Time)>,
    /// The times of the cache flushes that have no mark yet, latest first.
    pending_flushes: Vec<Time>,
    /// The number of the user's inputs that `pending_flushes` takes into account.
    input_count: usize,
}

/// An event that is marked on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineMark {
    /// The time of the event.
    pub at: Time,
    /// The event's sequence number in the trace. A cache flush has that of the next event.
    pub seq: Seq,
    /// The kind of mark.
    pub kind: MarkKind,
    /// The affected worker node, if any.
    pub node: Option<NodeId>,
    /// The participant (client, gateway, control node or worker) at which the event occurred.
    pub site: Site,
    /// The mark's label, in which `{0}` is the node's name.
    pub label: Text,
}

impl TimelineMark {
    fn new(event: &Event, kind: MarkKind, label: Text) -> Self {
        let Event { at, seq, site, .. } = *event;
        Self { at, seq, kind, node: affected_worker(event), site, label }
    }

    /// Returns whether the mark stands for a cache flush, which leaves no event.
    pub fn is_flush(&self) -> bool {
        self.label == Text::MarkFlush
    }

    /// Returns the marked event, if `trace` has it.
    pub fn event<'a>(&self, trace: &'a Trace) -> Option<&'a Event> {
        if self.is_flush() || self.label == Text::MarkOverrun { None } else { trace.get(self.seq) }
    }
}

impl Timeline {
    /// Creates an empty timeline for the given `revision` of a branch.
    pub fn new(revision: u64) -> Self {
        Self {
            revision,
            next_seq: Seq(0),
            bucket_width: 1 << 15,
            counts: Vec::new(),
            picks: Vec::new(),
            last_event_at: Time::ZERO,
            marks: Vec::new(),
            key_events: KeyEvents::default(),
            periods: Periods::default(),
            term_history: TermHistory::default(),
            arrivals: Vec::new(),
            pending_flushes: Vec::new(),
            input_count: 0,
        }
    }

    /// Adds the events of `trace` that have not been read yet. Starts over if `revision` has
    /// changed. `steps` are the scenario's script and the user's inputs.
    pub fn catch_up(&mut self, revision: u64, trace: &Trace, steps: [&[Step]; 2]) {
        if revision != self.revision {
            *self = Self::new(revision);
        }
        // A new input may be a flush or cancel some, and leaves the revision as it is.
        let [_, inputs] = steps;
        let is_first_call = self.next_seq == Seq(0);
        if is_first_call || self.input_count != inputs.len() {
            let last_event_at = self.last_event_at;
            self.input_count = inputs.len();
            self.pending_flushes = marks::flush_times(steps, MARKS_MAX);
            self.pending_flushes.retain(|at| is_first_call || *at > last_event_at);
        }
        for event in trace.since(self.next_seq) {
            self.record_flushes_before(event);
            self.record_event(event, steps);
            self.key_events.record(event);
            self.periods.record(event, steps);
            self.term_history.record(event);
            self.next_seq = Seq(event.seq.0 + 1);
        }
    }

    /// Returns the marks for faults and changes, in trace order.
    pub fn marks(&self) -> &[TimelineMark] {
        &self.marks
    }

    /// Returns the greatest length that the queue of the worker `node` has had.
    pub fn longest_queue(&self, node: NodeId) -> usize {
        self.key_events.longest_queues.get(node.index()).map_or(0, |length| *length as usize)
    }

    /// Returns the number of tasks that the worker `node` got in each [`Self::pick_period`].
    pub(crate) fn picks(&self, node: NodeId) -> &[u32] {
        self.picks.get(node.index()).map_or(&[], |counts| counts)
    }

    /// Returns the length of the periods of [`Self::picks`], which grows with the run.
    pub(crate) fn pick_period(&self) -> Duration {
        Duration(self.bucket_width * (BUCKETS_MAX / PICK_PERIODS) as u64)
    }

    /// Returns the time of the latest event.
    pub fn last_event_at(&self) -> Time {
        self.last_event_at
    }

    /// Returns the last mark before the event `next`.
    pub fn last_mark_before(&self, next: Seq) -> Option<&TimelineMark> {
        self.marks.iter().rev().find(|mark| mark.seq < next)
    }

    /// Returns the class and arrival time of `task`, and the number of tasks with lower IDs that
    /// have the same class and arrival time. Returns `None` if the arrival is not simulated yet or
    /// is not among the first `ARRIVALS_MAX`.
    pub fn arrival(&self, task: TaskId) -> Option<(ClassId, Time, usize)> {
        let arrival = self.arrivals.get(task.index())?;
        let before = self.arrivals[..task.index()].iter().filter(|other| *other == arrival).count();
        let (class, at) = *arrival;
        Some((class, at, before))
    }

    /// Returns the history of the control nodes' roles and terms.
    pub fn term_history(&self) -> &TermHistory {
        &self.term_history
    }

    /// Returns the intervals in which `node` was down. The last has no end if the node has not
    /// recovered.
    pub fn down_intervals(&self, node: NodeId) -> Vec<(Time, Option<Time>)> {
        let periods = self.periods.all().iter();
        periods
            .filter(|period| period.node == Some(node) && period.condition == Condition::Crashed)
            .map(|period| (period.from, period.to))
            .collect()
    }

    /// Divides the time up to `end` into `columns` equal parts and returns the event count of each,
    /// relative to the largest.
    pub fn density_heights(&self, end: Time, columns: usize) -> Vec<f64> {
        let mut sums = vec![0_u64; columns];
        for (index, count) in self.counts.iter().enumerate() {
            let middle = (index as u64 * self.bucket_width + self.bucket_width / 2)
                .min(end.0.saturating_sub(1));
            let column = u128::from(middle) * columns as u128 / u128::from(end.0.max(1));
            if let Some(sum) = sums.get_mut(column as usize) {
                *sum += u64::from(*count);
            }
        }
        let max_sum = sums.iter().copied().max().unwrap_or(0).max(1);
        sums.into_iter().map(|sum| sum as f64 / max_sum as f64).collect()
    }

    fn record_flushes_before(&mut self, event: &Event) {
        while self.marks.len() < MARKS_MAX
            && let Some(at) = self.pending_flushes.pop_if(|at| *at <= event.at)
        {
            let Event { seq, site, .. } = *event;
            let label = Text::MarkFlush;
            self.marks.push(TimelineMark {
                at,
                seq,
                kind: MarkKind::Down,
                node: None,
                site,
                label,
            });
        }
    }

    fn record_event(&mut self, event: &Event, steps: [&[Step]; 2]) {
        while event.at.0 / self.bucket_width >= BUCKETS_MAX as u64 {
            self.bucket_width *= 2;
            self.counts = self.counts.chunks(2).map(|pair| pair.iter().sum()).collect();
            for counts in &mut self.picks {
                for index in 0..PICK_PERIODS {
                    let count = std::mem::take(&mut counts[index]);
                    counts[index / 2] += count;
                }
            }
        }
        let index = (event.at.0 / self.bucket_width) as usize;
        if self.counts.len() <= index {
            self.counts.resize(index + 1, 0);
        }
        self.counts[index] += 1;
        self.last_event_at = event.at;

        if let EventKind::TaskAssigned { node, .. } = event.kind
            && node.index() < PICKED_WORKERS_MAX
        {
            self.picks.resize(self.picks.len().max(node.index() + 1), [0; PICK_PERIODS]);
            self.picks[node.index()][index * PICK_PERIODS / BUCKETS_MAX] += 1;
        }

        if let EventKind::TaskArrived { task, class, .. } = event.kind
            && task.index() == self.arrivals.len()
            && task.index() < ARRIVALS_MAX
        {
            self.arrivals.push((class, event.at));
        }

        // Mark only the first violation, because it causes many more.
        if let Some((kind, name)) = marks::for_event_after(event, steps)
            && self.marks.len() < MARKS_MAX
            && (name != Text::MarkViolation
                || self.marks.iter().all(|earlier| earlier.label != name))
        {
            self.marks.push(TimelineMark::new(event, kind, name));
        }
    }
}

/// Returns the kind of timeline mark for an event, or `None` if it gets no mark.
pub fn timeline_mark_kind(kind: &EventKind) -> Option<MarkKind> {
    marks::for_event(kind).map(|(mark, _)| mark)
}

/// Returns the worker node that `event` concerns, if any.
pub fn affected_worker(event: &Event) -> Option<NodeId> {
    match event.kind {
        EventKind::TaskAssigned { node, .. }
        | EventKind::TaskCompleted { node, .. }
        | EventKind::OrderRefused { node, .. }
        | EventKind::Fenced { node, .. }
        | EventKind::NodeCrashed { node, .. }
        | EventKind::NodeRestarted { node }
        | EventKind::NodePaused { node }
        | EventKind::NodeResumed { node }
        | EventKind::NodeSlowed { node, .. }
        | EventKind::NodeAdded { node }
        | EventKind::NodeRemoved { node }
        | EventKind::NodeDown { node, .. }
        | EventKind::NodeUp { node }
        | EventKind::ContainerPlaced { node, .. }
        | EventKind::ContainerDisplaced { node, .. }
        | EventKind::NodeDraining { node }
        | EventKind::DrainBlocked { node, .. }
        | EventKind::NodeDrained { node }
        | EventKind::NodeUncordoned { node } => Some(node),
        EventKind::MessageSent { to: Site::Worker(node), .. } => Some(node),
        _ => match event.site {
            Site::Worker(node) => Some(node),
            _ => None,
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::ids::ReplicaId;
    use switchyard_api::trace::{Sink, Site};

    fn trace(times: &[u64]) -> Trace {
        let mut trace = Trace::new(1_000);
        for (seq, at) in times.iter().enumerate() {
            let kind = EventKind::NodeCrashed { node: NodeId(0), lost: 0 };
            trace.emit(
                Event {
                    seq: Seq(seq as u64),
                    at: Time(*at),
                    site: Site::Control(ReplicaId(0)),
                    cause: None,
                    kind,
                },
                &[],
            );
        }
        trace
    }

    #[test]
    fn a_flush_is_marked_unless_it_was_cancelled() {
        use switchyard_api::scenario::Input::{self, CancelFaults, Flush};
        let step = |at, input: Input| Step { at: Time(at), input };
        let script = [step(30, Flush("cache".into())), step(10, Flush("cache".into()))];
        let inputs = [step(20, CancelFaults), step(40, Flush("cache".into()))];
        let mut timeline = Timeline::new(0);
        timeline.catch_up(0, &trace(&[5, 15, 50]), [&script, &inputs]);
        let flushes = timeline.marks().iter().filter(|mark| mark.is_flush());
        assert_eq!(
            flushes.map(|mark| (mark.at.0, mark.seq.0)).collect::<Vec<_>>(),
            [(10, 1), (40, 2)]
        );

        let mut live = Timeline::new(0);
        live.catch_up(0, &trace(&[5, 15]), [&script, &[]]);
        live.catch_up(0, &trace(&[5, 15, 50]), [&script, &inputs]);
        assert_eq!(live.marks(), timeline.marks());
    }

    #[test]
    fn buckets_double_and_keep_the_sum() {
        let mut timeline = Timeline::new(0);
        timeline.catch_up(0, &trace(&[0, 1, 40_000, 1 << 30]), [&[], &[]]);
        assert_eq!(timeline.counts.iter().sum::<u32>(), 4);
        assert!(timeline.counts.len() <= BUCKETS_MAX);
        let heights = timeline.density_heights(Time(1 << 31), 4);
        assert_eq!(heights[0], 1.0);
        assert!(heights[2] > 0.3, "{heights:?}");
        assert!(heights[3] == 0.0, "{heights:?}");
    }

    #[test]
    fn only_new_events_are_counted() {
        let mut timeline = Timeline::new(0);
        timeline.catch_up(0, &trace(&[5, 6]), [&[], &[]]);
        timeline.catch_up(0, &trace(&[5, 6, 7]), [&[], &[]]);
        assert_eq!(timeline.marks().len(), 3);
        assert_eq!(timeline.down_intervals(NodeId(0)).last(), Some(&(Time(5), None)));
        timeline.catch_up(1, &trace(&[5]), [&[], &[]]);
        assert_eq!(timeline.marks().len(), 1);
    }
}
