//! Paired comparison: checks that each task is the same in all lanes (compared settings) of a race
//! (side-by-side runs of one workload), and compares its turnaround times.
//!
//! Tasks are numbered in order of arrival, so equal IDs mean the same task. A task is retained only
//! until it has ended in all lanes.

use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, TaskId};
use switchyard_trace::trace::{Event, EventKind, ResilienceEvent};

/// The attributes of a task that must be equal in all lanes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct TaskIdentity {
    arrival: Time,
    class: ClassId,
    work: Duration,
    priority: i32,
}

/// The state of one task in all lanes.
struct PairedTask {
    task: TaskIdentity,
    /// Whether the task has arrived and how it ended, indexed by lane.
    lanes: Vec<(bool, TaskOutcome)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum TaskOutcome {
    Open,
    Rejected,
    /// The task completed with this turnaround time.
    Done(Duration),
}

/// The tasks of one race.
pub(super) struct PairedTasks {
    /// The retained tasks. Invariant: `open[i]` has the ID `first + i`.
    open: VecDeque<PairedTask>,
    first: u32,
    /// The end of the longest warm-up of any lane. Tasks that arrive earlier are not compared.
    warm_up_end: Time,
    totals: Vec<PairedTotals>,
    /// The lane and ID of the first task that differed from its arrival in another lane.
    mismatch: Option<(usize, TaskId)>,
    /// Whether pairing is off because a lane has clients or batch jobs. Their attempts, later
    /// stages and speculative copies differ between lanes by design.
    is_disabled: bool,
}

/// Differences in turnaround time between a lane and the first lane, over the tasks that both
/// completed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PairedTotals {
    /// The sum of this lane's turnaround times minus the first lane's, in microseconds.
    pub difference: i128,
    /// The number of tasks that were faster in this lane. `equal` and `slower` count the rest.
    pub faster: u64,
    pub equal: u64,
    pub slower: u64,
}

impl PairedTasks {
    pub fn new(lanes: usize, warm_up_end: Time) -> Self {
        Self {
            open: VecDeque::new(),
            first: 0,
            warm_up_end,
            totals: vec![PairedTotals::default(); lanes],
            mismatch: None,
            is_disabled: false,
        }
    }

    pub fn on_event(&mut self, lane: usize, event: &Event) {
        match event.kind {
            // The events of clients and of batch jobs are both of the kind `Resilience`.
            EventKind::Resilience(ref incident)
                if matches!(
                    **incident,
                    ResilienceEvent::RequestStarted { .. } | ResilienceEvent::Batch(_)
                ) && !self.is_disabled =>
            {
                *self =
                    Self { is_disabled: true, ..Self::new(self.totals.len(), self.warm_up_end) };
            }
            _ if self.is_disabled => {}
            EventKind::TaskArrived { task, class, work, priority } => {
                self.arrive(lane, task, TaskIdentity { arrival: event.at, class, work, priority });
            }
            EventKind::TaskCompleted { task, turnaround, .. } => {
                self.end(lane, task, TaskOutcome::Done(turnaround))
            }
            EventKind::TaskRejected { task, .. } => self.end(lane, task, TaskOutcome::Rejected),
            _ => {}
        }
    }

    /// Returns the first lane and task found to differ from the other lanes.
    pub fn mismatch(&self) -> Option<(usize, TaskId)> {
        self.mismatch
    }

    /// Returns the first mismatch at the end of the race, when a task that is missing from a lane
    /// also counts.
    pub fn final_mismatch(&self) -> Option<(usize, TaskId)> {
        let missing = |(index, pair): (usize, &PairedTask)| {
            let lane = pair.lanes.iter().position(|(arrived, _)| !arrived)?;
            Some((lane, TaskId(self.first + index as u32)))
        };
        self.mismatch.or_else(|| self.open.iter().enumerate().find_map(missing))
    }

    /// Returns each lane's totals, over the tasks that both it and the first lane have completed.
    pub fn totals(&self) -> Vec<PairedTotals> {
        let mut sums = self.totals.clone();
        for pair in &self.open {
            pair.add_to(&mut sums, self.warm_up_end);
        }
        sums
    }

    fn arrive(&mut self, lane: usize, task: TaskId, identity: TaskIdentity) {
        let lanes = self.totals.len();
        let index = task.0.checked_sub(self.first).map(|index| index as usize);
        if index == Some(self.open.len()) {
            self.open.push_back(PairedTask {
                task: identity,
                lanes: vec![(false, TaskOutcome::Open); lanes],
            });
        }
        match index.and_then(|index| self.open.get_mut(index)) {
            Some(pair) if pair.task == identity => {
                let (has_arrived, _) = &mut pair.lanes[lane];
                *has_arrived = true;
            }
            _ => self.mismatch = self.mismatch.or(Some((lane, task))),
        }
    }

    fn end(&mut self, lane: usize, task: TaskId, end: TaskOutcome) {
        let index = task.0.checked_sub(self.first).map(|index| index as usize);
        if let Some(pair) = index.and_then(|index| self.open.get_mut(index)) {
            let (_, outcome) = &mut pair.lanes[lane];
            *outcome = end;
        }
        while self
            .open
            .front()
            .is_some_and(|pair| pair.lanes.iter().all(|(_, end)| *end != TaskOutcome::Open))
        {
            let pair = self.open.pop_front().expect("the queue of open pairs is not empty");
            pair.add_to(&mut self.totals, self.warm_up_end);
            self.first += 1;
        }
    }
}

impl PairedTask {
    fn add_to(&self, sums: &mut [PairedTotals], warm_up_end: Time) {
        if self.task.arrival < warm_up_end {
            return;
        }
        let (_, TaskOutcome::Done(first)) = self.lanes[0] else { return };
        for (sum, (_, end)) in sums.iter_mut().zip(&self.lanes) {
            let TaskOutcome::Done(turnaround) = *end else { continue };
            sum.difference += i128::from(turnaround.0) - i128::from(first.0);
            sum.faster += u64::from(turnaround < first);
            sum.equal += u64::from(turnaround == first);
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
        event(
            turnaround.0,
            EventKind::TaskCompleted { task, node, attempt: 1, turnaround, late: false },
        )
    }

    #[test]
    fn only_tasks_done_in_both_lanes_are_compared() {
        let mut pairs = PairedTasks::new(2, Time::ZERO);
        for lane in 0..2 {
            for task in 0..4 {
                pairs.on_event(lane, &arrives(task, 5));
            }
        }
        for (lane, task, turnaround) in
            [(0, 0, 10), (0, 1, 20), (0, 2, 30), (1, 3, 5), (1, 1, 15), (1, 0, 12)]
        {
            pairs.on_event(lane, &done(task, turnaround));
        }
        let sum = PairedTotals { difference: 2 - 5, faster: 1, equal: 0, slower: 1 };
        assert_eq!(pairs.totals(), [PairedTotals { equal: 3, ..PairedTotals::default() }, sum]);
        assert_eq!(pairs.first, 2, "what has ended everywhere is forgotten");
        assert_eq!(pairs.open.len(), 2, "what has ended everywhere is forgotten");
        assert_eq!(pairs.final_mismatch(), None);
    }

    #[test]
    fn tasks_of_the_warm_up_are_not_compared() {
        let mut pairs = PairedTasks::new(2, Time(1));
        for (lane, turnaround) in [(0, 10), (1, 20)] {
            pairs.on_event(lane, &arrives(0, 5));
            pairs.on_event(lane, &done(0, turnaround));
        }
        assert_eq!(pairs.totals(), [PairedTotals::default(); 2]);
    }

    #[test]
    fn different_or_missing_tasks_are_mismatches() {
        let mut pairs = PairedTasks::new(2, Time::ZERO);
        pairs.on_event(0, &arrives(0, 5));
        pairs.on_event(1, &arrives(0, 6));
        assert_eq!(pairs.mismatch(), Some((1, TaskId(0))));
        let mut pairs = PairedTasks::new(2, Time::ZERO);
        pairs.on_event(0, &arrives(0, 5));
        assert_eq!(pairs.mismatch(), None);
        assert_eq!(pairs.final_mismatch(), Some((1, TaskId(0))));
    }
}
