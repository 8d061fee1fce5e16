//! The search for the first event in which two branches (alternative histories of one run) differ.
//!
//! Two branches are identical up to their first differing input. From there, both are simulated
//! again in lockstep until their events differ. The search goes no further than both branches have
//! already been simulated.

use super::branch::{Branch, Snapshot};
use super::comparison::BranchPoint;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_scenario::Step;
use switchyard_trace::trace::Event;

/// The capacity of each side's trace, which exceeds the number of events that one step emits.
const EVENTS_MAX: usize = 65_536;

pub(super) struct BranchPointSearch {
    /// Each branch's revision number and input count when the search began.
    revisions: [(u64, usize); 2],
    differing_inputs: [Option<Step>; 2],
    /// The two simulations. `None` once the search is finished, or if the branches have the same
    /// inputs and so are identical.
    sides: Option<Box<[Side; 2]>>,
    /// The sequence number of the next event to compare.
    next_seq: Seq,
    branch_point: Option<BranchPoint>,
}

/// One of the two branches, with the state that its new simulation has reached.
struct Side {
    branch: Branch,
    snapshot: Snapshot,
}

impl Side {
    /// Simulates until event `seq` occurs and returns it, or returns `None` if it does not occur by
    /// `until`.
    fn event(&mut self, seq: Seq, until: Time) -> Option<Event> {
        while self.snapshot.world.next_seq() <= seq {
            if self.branch.next_due(&mut self.snapshot).is_none_or(|due| due > until) {
                return None;
            }
            self.branch.step(&mut self.snapshot);
        }
        self.branch.trace().get(seq).cloned()
    }
}

impl BranchPointSearch {
    pub fn between(current: &Branch, compared: &Branch) -> Self {
        let revisions = [current, compared].map(|branch| (branch.revision, branch.inputs.len()));
        let shared = current.common_prefix_len(&compared.inputs);
        let first = [current, compared].map(|branch| branch.inputs.get(shared).cloned());
        let at = first.iter().flatten().map(|step| step.at).min();
        let differing_inputs = first.map(|step| step.filter(|step| Some(step.at) == at));
        let Some(at) = at else {
            return Self {
                revisions,
                differing_inputs,
                sides: None,
                next_seq: Seq(0),
                branch_point: None,
            };
        };

        let is_past = |snapshot: &Snapshot| {
            snapshot.world.now() < at && snapshot.world.added_input_count() <= shared
        };
        let [current_start, compared_start] =
            [current, compared].map(|branch| branch.restore_checkpoint(is_past));
        let start = if current_start.world.steps() < compared_start.world.steps() {
            compared_start
        } else {
            current_start
        };

        let next_seq = start.world.next_seq();
        let side = |branch: &Branch| Side {
            branch: branch.beginning_at(&start, EVENTS_MAX),
            snapshot: start.clone(),
        };
        Self {
            revisions,
            differing_inputs,
            sides: Some(Box::new([side(current), side(compared)])),
            next_seq,
            branch_point: None,
        }
    }

    /// Searches as far as both branches have been simulated. Restarts if either branch has changed.
    pub fn advance(&mut self, current: &Branch, compared: &Branch) {
        if self.revisions
            != [current, compared].map(|branch| (branch.revision, branch.inputs.len()))
        {
            *self = Self::between(current, compared);
        }
        let until = current.simulated_until().min(compared.simulated_until());
        let Some(sides) = &mut self.sides else { return };
        loop {
            let mut events = [0, 1].map(|side| sides[side].event(self.next_seq, until));
            if events == [None, None] {
                return;
            }
            if events[0] != events[1] {
                // One branch may reach this sequence number only at a later time.
                for (index, branch) in [current, compared].into_iter().enumerate() {
                    if events[index].is_none() {
                        events[index] = sides[index].event(self.next_seq, branch.simulated_until());
                    }
                }
                let at = events.iter().flatten().map(|event| event.at).min().unwrap_or_default();
                self.branch_point =
                    Some(BranchPoint { inputs: self.differing_inputs.clone(), at, events });
                self.sides = None;
                return;
            }
            self.next_seq.0 += 1;
        }
    }

    pub fn branch_point(&self) -> Option<&BranchPoint> {
        self.branch_point.as_ref()
    }

    pub fn differing_inputs(&self) -> &[Option<Step>; 2] {
        &self.differing_inputs
    }
}
