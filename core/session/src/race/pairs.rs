//! Paired comparison: checks that a task is the same in all lanes, and compares its turnaround times.
//!
//! Tasks are numbered in the order of arrival, so the same number is the same task. A task is kept until it has ended in
//! all lanes, and so long only.

use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, TaskId};
use switchyard_trace::trace::{Event, EventKind, Incident};

/// What makes a task the same task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TaskIdentity {
    arrival: Time,
    class: ClassId,
    work: Duration,
    priority: i32,
}

/// A task in all lanes.
struct PairedTask {
    task: TaskIdentity,
    /// By lane: whether it arrived there, and how it ended.
    lanes: Vec<(bool, End)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Open,
    Rejected,
    Done(Duration),
}

/// The tasks of one race.
pub(super) struct PairedTasks {
    /// Invariant: `open[i]` is numbered `first + i`.
    open: VecDeque<PairedTask>,
    first: u32,
    totals: Vec<PairedTotals>,
    /// The first lane and task that is not like in the lane before.
    mismatch: Option<(usize, TaskId)>,
    /// True once a lane has clients or jobs. Attempts, later stages and copies differ between lanes by design.
    is_disabled: bool,
}

/// Differences in turnaround between a lane and the first one, over the tasks that both have done.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PairedTotals {
    /// Microseconds, this lane less the first.
    pub difference: i128,
    pub faster: u64,
    pub alike: u64,
    pub slower: u64,
}

impl PairedTasks {
    pub fn new(lanes: usize) -> Self {
        Self {
            open: VecDeque::new(),
            first: 0,
            totals: vec![PairedTotals::default(); lanes],
            mismatch: None,
            is_disabled: false,
        }
    }

    pub fn on_event(&mut self, lane: usize, event: &Event) {
        match event.kind {
            EventKind::Resilience(ref incident)
                if matches!(**incident, Incident::RequestStarted { .. } | Incident::Batch(_)) && !self.is_disabled =>
            {
                *self = Self { is_disabled: true, ..Self::new(self.totals.len()) };
            }
            _ if self.is_disabled => {}
            EventKind::TaskArrived { task, class, work, priority } => {
                self.arrive(lane, task, TaskIdentity { arrival: event.at, class, work, priority });
            }
            EventKind::TaskCompleted { task, turnaround, .. } => self.end(lane, task, End::Done(turnaround)),
            EventKind::TaskRejected { task, .. } => self.end(lane, task, End::Rejected),
            _ => {}
        }
    }

    /// A lane whose tasks are not those of the others, once that is known.
    pub fn mismatch(&self) -> Option<(usize, TaskId)> {
        self.mismatch
    }

    /// The same at the end of the race, when every lane must have had every task.
    pub fn final_mismatch(&self) -> Option<(usize, TaskId)> {
        let missing = |(place, pair): (usize, &PairedTask)| {
            let lane = pair.lanes.iter().position(|(arrived, _)| !arrived)?;
            Some((lane, TaskId(self.first + place as u32)))
        };
        self.mismatch.or_else(|| self.open.iter().enumerate().find_map(missing))
    }

    /// By lane, over the tasks that have ended in all lanes.
    pub fn totals(&self) -> Vec<PairedTotals> {
        let mut sums = self.totals.clone();
        self.open.iter().for_each(|pair| pair.add_to(&mut sums));
        sums
    }

    fn arrive(&mut self, lane: usize, task: TaskId, likeness: TaskIdentity) {
        let lanes = self.totals.len();
        let place = task.0.checked_sub(self.first).map(|place| place as usize);
        if place == Some(self.open.len()) {
            self.open.push_back(PairedTask { task: likeness, lanes: vec![(false, End::Open); lanes] });
        }
        match place.and_then(|place| self.open.get_mut(place)) {
            Some(pair) if pair.task == likeness => pair.lanes[lane].0 = true,
            _ => self.mismatch = self.mismatch.or(Some((lane, task))),
        }
    }

    fn end(&mut self, lane: usize, task: TaskId, end: End) {
        let place = task.0.checked_sub(self.first).map(|place| place as usize);
        if let Some(pair) = place.and_then(|place| self.open.get_mut(place)) {
            pair.lanes[lane].1 = end;
        }
        while self.open.front().is_some_and(|pair| pair.lanes.iter().all(|(_, end)| *end != End::Open)) {
            let pair = self.open.pop_front().expect("there is a front");
            pair.add_to(&mut self.totals);
            self.first += 1;
        }
    }
}

impl PairedTask {
    fn add_to(&self, sums: &mut [PairedTotals]) {
        let End::Done(first) = self.lanes[0].1 else { return };
        for (sum, (_, end)) in sums.iter_mut().zip(&self.lanes) {
            let End::Done(turnaround) = *end else { continue };
            sum.difference += i128::from(turnaround.0) - i128::from(first.0);
            sum.faster += u64::from(turnaround < first);
            sum.alike += u64::from(turnaround == first);
            sum.slower += u64::from(turnaround > first);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_base::ids::{NodeId, ReplicaId, Seq};
    use switchyard_trace::trace::Site;

    fn event(at: u64, kind: EventKind) -> Event {
        Event { seq: Seq(0), at: Time(at), site: Site::Control(ReplicaId(0)), cause: None, kind }
    }

    fn arrives(task: u32, work: u64) -> Event {
        let task = TaskId(task);
        let class = ClassId(0);
        let work = Duration(work);
        event(0, EventKind::TaskArrived { task, class, work, priority: 0 })
    }

    fn done(task: u32, turnaround: u64) -> Event {
        let task = TaskId(task);
        let node = NodeId(0);
        let turnaround = Duration(turnaround);
        event(turnaround.0, EventKind::TaskCompleted { task, node, attempt: 1, turnaround, late: false })
    }

    #[test]
    fn only_tasks_done_in_both_lanes_are_compared() {
        let mut pairs = PairedTasks::new(2);
        for lane in 0..2 {
            (0..4).for_each(|task| pairs.on_event(lane, &arrives(task, 5)));
        }
        for (lane, task, turnaround) in [(0, 0, 10), (0, 1, 20), (0, 2, 30), (1, 3, 5), (1, 1, 15), (1, 0, 12)] {
            pairs.on_event(lane, &done(task, turnaround));
        }
        let sum = PairedTotals { difference: 2 - 5, faster: 1, alike: 0, slower: 1 };
        assert_eq!(pairs.totals(), [PairedTotals { alike: 3, ..PairedTotals::default() }, sum]);
        assert_eq!(pairs.first, 2, "what has ended everywhere is forgotten");
        assert_eq!(pairs.open.len(), 2, "what has ended everywhere is forgotten");
        assert_eq!(pairs.final_mismatch(), None);
    }

    #[test]
    fn other_tasks_are_noticed() {
        let mut pairs = PairedTasks::new(2);
        pairs.on_event(0, &arrives(0, 5));
        pairs.on_event(1, &arrives(0, 6));
        assert_eq!(pairs.mismatch(), Some((1, TaskId(0))));
        let mut pairs = PairedTasks::new(2);
        pairs.on_event(0, &arrives(0, 5));
        assert_eq!(pairs.mismatch(), None);
        assert_eq!(pairs.final_mismatch(), Some((1, TaskId(0))));
    }
}
