//! The timeline's data: event density over time, and marks for faults.
//!
//! It follows the trace: each call of [`Timeline::catch_up`] reads only the events that are new. Counts stand in buckets of
//! equal width that double when the run outgrows them, so the memory is bounded whatever the run's length.

mod marks;

use crate::term_history::TermHistory;
use crate::text::Text;
use switchyard::clock::Time;
use switchyard::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard::trace::{Event, EventKind, Site, Trace};

/// The most buckets, twice what is drawn.
const BUCKETS_MAX: usize = 512;
/// The most marks that are kept; later ones are left out.
const MARKS_MAX: usize = 200;
/// The first tasks, whose arrivals are kept: one has its name before it arrives.
const ARRIVALS_MAX: usize = 256;

/// What a mark on the timeline stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A node crashed.
    Crash,
    /// The detector believes a node down.
    Down,
    /// A node came back.
    Recovered,
    /// A new leader took office.
    Elected,
    /// A policy was changed, a node joined or left.
    Change,
}

/// Density and marks of one branch.
#[derive(Clone, Debug, PartialEq)]
pub struct Timeline {
    /// Of which edition of which branch it is: [`switchyard::session::Session::edition`].
    edition: u64,
    next_seq: Seq,
    /// The width of a bucket in microseconds. Invariant: a power of two.
    bucket_width: u64,
    counts: Vec<u32>,
    marks: Vec<TimelineMark>,
    term_history: TermHistory,
    /// The class of each of the first tasks, and when it arrives.
    arrivals: Vec<(ClassId, Time)>,
}

/// An event worth a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineMark {
    /// When.
    pub at: Time,
    /// Its number in the trace.
    pub seq: Seq,
    /// What it is marked with.
    pub kind: MarkKind,
    /// The node it happened to, if it happened to one.
    pub node: Option<NodeId>,
    /// Where it happened.
    pub site: Site,
    /// What it is called; `{0}` is the node.
    pub name: Text,
}

impl Timeline {
    /// Nothing happened yet.
    pub fn new(edition: u64) -> Self {
        Self {
            edition,
            next_seq: Seq(0),
            bucket_width: 1 << 15,
            counts: Vec::new(),
            marks: Vec::new(),
            term_history: TermHistory::default(),
            arrivals: Vec::new(),
        }
    }

    /// Takes in what `trace` knows beyond what was seen; begins anew where another one is told.
    pub fn catch_up(&mut self, edition: u64, trace: &Trace) {
        if edition != self.edition {
            *self = Self::new(edition);
        }
        for event in trace.since(self.next_seq) {
            self.count(event);
            self.term_history.record(event);
            self.next_seq = Seq(event.seq.0 + 1);
        }
    }

    /// What went wrong or was changed, in order.
    pub fn marks(&self) -> &[TimelineMark] {
        &self.marks
    }

    /// The last mark before an event.
    pub fn last_mark_before(&self, next: Seq) -> Option<&TimelineMark> {
        self.marks.iter().rev().find(|notable| notable.seq < next)
    }

    /// The class of a task and when it arrives, and how many of its class arrive with it and have lower numbers.
    pub fn arrival(&self, task: TaskId) -> Option<(ClassId, Time, usize)> {
        let arrival = self.arrivals.get(task.index())?;
        let before = self.arrivals[..task.index()].iter().filter(|other| *other == arrival).count();
        Some((arrival.0, arrival.1, before))
    }

    /// Who was what in which term.
    pub fn term_history(&self) -> &TermHistory {
        &self.term_history
    }

    /// The stretches of time in which `node` was down, the last one open when it has not come back.
    pub fn down_intervals(&self, node: NodeId) -> Vec<(Time, Option<Time>)> {
        let mut downs: Vec<(Time, Option<Time>)> = Vec::new();
        for notable in self.marks.iter().filter(|notable| notable.node == Some(node)) {
            match (notable.kind, downs.last_mut()) {
                (MarkKind::Crash, _) => downs.push((notable.at, None)),
                (MarkKind::Recovered, Some(last)) => last.1 = last.1.or(Some(notable.at)),
                _ => {}
            }
        }
        downs
    }

    /// How much happened in each of `columns` equal parts of the time until `reach`, as a share of the most.
    pub fn density_heights(&self, reach: Time, columns: usize) -> Vec<f64> {
        let mut sums = vec![0_u64; columns];
        for (place, count) in self.counts.iter().enumerate() {
            let middle = (place as u64 * self.bucket_width + self.bucket_width / 2).min(reach.0.saturating_sub(1));
            let column = u128::from(middle) * columns as u128 / u128::from(reach.0.max(1));
            if let Some(sum) = sums.get_mut(column as usize) {
                *sum += u64::from(*count);
            }
        }
        let most = sums.iter().copied().max().unwrap_or(0).max(1);
        sums.into_iter().map(|sum| sum as f64 / most as f64).collect()
    }

    fn count(&mut self, event: &Event) {
        while event.at.0 / self.bucket_width >= BUCKETS_MAX as u64 {
            self.bucket_width *= 2;
            self.counts = self.counts.chunks(2).map(|pair| pair.iter().sum()).collect();
        }
        let place = (event.at.0 / self.bucket_width) as usize;
        if self.counts.len() <= place {
            self.counts.resize(place + 1, 0);
        }
        self.counts[place] += 1;
        if let EventKind::TaskArrived { task, class, .. } = event.kind
            && task.index() == self.arrivals.len()
            && task.index() < ARRIVALS_MAX
        {
            self.arrivals.push((class, event.at));
        }
        if let Some((kind, name)) = marks::of_event(&event.kind).filter(|_| self.marks.len() < MARKS_MAX)
            // One violation brings many more.
            && (name != Text::MarkViolation || self.marks.iter().all(|earlier| earlier.name != name))
        {
            let Event { at, seq, site, .. } = *event;
            self.marks.push(TimelineMark { at, seq, kind, node: node_of(event), site, name });
        }
    }
}

/// What an event is marked with, if it is worth a mark.
pub fn mark_of(kind: &EventKind) -> Option<MarkKind> {
    marks::of_event(kind).map(|(mark, _)| mark)
}

/// The node that an event is about.
pub fn node_of(event: &Event) -> Option<NodeId> {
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
    use switchyard::ids::ReplicaId;
    use switchyard::trace::{Sink, Site};

    fn trace(times: &[u64]) -> Trace {
        let mut trace = Trace::new(1_000);
        for (seq, at) in times.iter().enumerate() {
            let kind = EventKind::NodeCrashed { node: NodeId(0), lost: 0 };
            trace.emit(
                Event { seq: Seq(seq as u64), at: Time(*at), site: Site::Control(ReplicaId(0)), cause: None, kind },
                &[],
            );
        }
        trace
    }

    #[test]
    fn buckets_double_and_keep_the_sum() {
        let mut timeline = Timeline::new(0);
        timeline.catch_up(0, &trace(&[0, 1, 40_000, 1 << 30]));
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
        timeline.catch_up(0, &trace(&[5, 6]));
        timeline.catch_up(0, &trace(&[5, 6, 7]));
        assert_eq!(timeline.marks().len(), 3);
        assert_eq!(timeline.down_intervals(NodeId(0)).last(), Some(&(Time(7), None)));
        timeline.catch_up(1, &trace(&[5]));
        assert_eq!(timeline.marks().len(), 1);
    }
}
