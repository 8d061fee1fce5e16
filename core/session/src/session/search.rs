//! The search for the first event in which two branches differ.
//!
//! Up to the first input that they do not have in common they are the same run. From there on both are simulated once
//! more, side by side, until an event of one is not that of the other. Neither goes further than both branches are known.

use super::branch::{Branch, Snapshot};
use super::comparison::BranchPoint;
use switchyard_base::clock::Time;
use switchyard_base::ids::Seq;
use switchyard_scenario::Step;
use switchyard_trace::trace::Event;

/// The most events that come of one step, and then some.
const EVENTS_MAX: usize = 65_536;

pub(super) struct BranchPointSearch {
    /// What the branches were when it began: their editions and how many inputs they had.
    revisions: [(u64, usize); 2],
    differing_inputs: [Option<Step>; 2],
    /// `None` when the branches have the same inputs: then they are the same.
    sides: Option<Box<[Side; 2]>>,
    /// The number of the next event to be compared.
    next_seq: Seq,
    branch_point: Option<BranchPoint>,
}

struct Side {
    branch: Branch,
    snapshot: Snapshot,
}

impl Side {
    /// Goes on until event `seq` is known, but not beyond `until`.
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
    pub fn between(own: &Branch, other: &Branch) -> Self {
        let revisions = [own, other].map(|branch| (branch.edition, branch.inputs.len()));
        let shared = own.common_prefix_len(&other.inputs);
        let first = [own, other].map(|branch| branch.inputs.get(shared).cloned());
        let at = first.iter().flatten().map(|step| step.at).min();
        let differing_inputs = first.map(|step| step.filter(|step| Some(step.at) == at));
        let Some(at) = at else {
            return Self { revisions, differing_inputs, sides: None, next_seq: Seq(0), branch_point: None };
        };
        let is_past = |moment: &Snapshot| moment.world.now() < at && moment.world.scheduled() <= shared;
        let [here, there] = [own, other].map(|branch| branch.restore_checkpoint(is_past));
        let start = if here.world.steps() < there.world.steps() { there } else { here };
        let next_seq = start.world.next_seq();
        let side = |branch: &Branch| Side { branch: branch.beginning_at(&start, EVENTS_MAX), snapshot: start.clone() };
        Self {
            revisions,
            differing_inputs,
            sides: Some(Box::new([side(own), side(other)])),
            next_seq,
            branch_point: None,
        }
    }

    /// Looks as far as both branches are known now; begins anew when they are others than before.
    pub fn advance(&mut self, own: &Branch, other: &Branch) {
        if self.revisions != [own, other].map(|branch| (branch.edition, branch.inputs.len())) {
            *self = Self::between(own, other);
        }
        let until = own.known_until().min(other.known_until());
        let Some(sides) = &mut self.sides else { return };
        loop {
            let mut events = [0, 1].map(|side| sides[side].event(self.next_seq, until));
            if events == [None, None] {
                return;
            }
            if events[0] != events[1] {
                // One of both may only have it later.
                for (place, branch) in [own, other].into_iter().enumerate() {
                    if events[place].is_none() {
                        events[place] = sides[place].event(self.next_seq, branch.known_until());
                    }
                }
                let at = events.iter().flatten().map(|event| event.at).min().unwrap_or_default();
                self.branch_point = Some(BranchPoint { inputs: self.differing_inputs.clone(), at, events });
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
