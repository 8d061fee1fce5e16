//! The ghost: a second run with the same tasks and faults, which the picture of load balancing draws
//! in grey.
//!
//! The ghost lacks the last change of policy that the user has made up to the playhead. Before any
//! such change it is the baseline, with the user's inputs, or else round robin in place of a
//! scripted balancer. It follows from the run's inputs alone, so rewinding, undo and links restore it.

use super::Player;
use crate::budget::Budget;
use crate::effective;
use crate::frame::{Frame, Ghost, Totals};
use std::mem::discriminant;
use std::ops::Range;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::{Scenario, Step};
use switchyard_api::script::Role;
use switchyard_api::subject::PictureKind;

/// The built-in balancer with which a scripted one is compared.
const SCRIPT_RIVAL: &str = "round_robin";
/// The time within which successive choices among the same kind of policy count as one change.
const PASSING_TIME: Duration = Duration::SECOND;

/// The way in which a ghost differs from the run.
#[derive(Clone, PartialEq, Eq)]
enum Difference {
    /// The ghost lacks the inputs with these indices.
    Change(Range<usize>),
    /// The ghost has the scenario of the baseline.
    Baseline,
    /// The ghost has a built-in balancer instead of the script.
    Script,
}

/// The simulation of a ghost.
pub(super) struct GhostRun {
    difference: Difference,
    /// The inputs of the played run that the ghost takes into account.
    inputs: Vec<Step>,
    /// The ghost's player, or `None` if its scenario does not accept the inputs.
    player: Option<Box<Player>>,
    changed_at: Option<Time>,
    /// The totals at `changed_at`, once the ghost has been there.
    shared: Option<Totals>,
    /// Whether the last attempt to reach the playhead ran out of time.
    is_behind: bool,
}

impl Player {
    /// Sets whether a run with the picture of load balancing gets a ghost.
    pub fn set_ghost_enabled(&mut self, enabled: bool) {
        self.is_ghost_enabled = enabled;
    }

    pub(super) fn is_ghost_behind(&self) -> bool {
        self.ghost.as_ref().is_some_and(|ghost| ghost.is_behind)
    }

    /// Returns the ghost at the playhead, unless there is none or it is still catching up.
    /// `baseline` is the baseline's frame, which serves as the ghost of a run without inputs.
    pub(super) fn ghost_frame(&mut self, baseline: Option<&Frame>) -> Option<Ghost> {
        let has_arrived = self.catch_up_ghost(&mut Budget::slice());
        if self.picture_kind == PictureKind::Balance
            && let Some(frame) = baseline
        {
            return Some(Ghost {
                frame: frame.clone(),
                changed_at: None,
                shared: Totals::default(),
            });
        }

        if !has_arrived {
            return None;
        }
        let ghost = self.ghost.as_mut()?;
        let frame = ghost.player.as_mut()?.frame();
        Some(Ghost { frame, changed_at: ghost.changed_at, shared: ghost.shared? })
    }

    /// Moves the ghost towards the playhead within `budget`. Returns whether it has arrived.
    pub(super) fn catch_up_ghost(&mut self, budget: &mut Budget) -> bool {
        self.sync_ghost();
        let Some(ghost) = &mut self.ghost else { return true };
        ghost.is_behind = !ghost.advance(self.session.borrow().now(), budget);
        !ghost.is_behind
    }

    /// Starts, updates or drops the ghost, so that it matches the inputs and the playhead.
    fn sync_ghost(&mut self) {
        let Some(difference) = self.ghost_difference() else {
            self.ghost = None;
            return;
        };
        let session = self.session.borrow();
        let inputs = session.inputs();
        if let Some(ghost) = &mut self.ghost
            && ghost.difference == difference
            && ghost.follow_inputs(inputs)
        {
            return;
        }

        let mut kept = inputs.to_vec();
        let mut changed_at = None;
        let scenario = match &difference {
            Difference::Change(indices) => {
                changed_at = Some(inputs[indices.start].at);
                kept.drain(indices.clone());
                Some(session.scenario_with_inputs(&kept))
            }
            Difference::Baseline => self
                .baseline
                .as_ref()
                .map(|other| other.session.borrow().scenario_with_inputs(&kept)),
            Difference::Script => with_rival_balancer(session.to_scenario()),
        };
        self.ghost = Some(GhostRun {
            difference,
            inputs: inputs.to_vec(),
            player: scenario.and_then(|scenario| Self::new(scenario).ok()).map(Box::new),
            changed_at,
            shared: if changed_at.is_some() { None } else { Some(Totals::default()) },
            is_behind: false,
        });
    }

    /// Returns how the ghost at the playhead differs from the run, if it needs a player of its own.
    fn ghost_difference(&self) -> Option<Difference> {
        let can_have_ghost = self.is_ghost_enabled && self.picture_kind == PictureKind::Balance;
        if !can_have_ghost || self.active_baseline().is_some() {
            return None;
        }

        let session = self.session.borrow();
        let is_past_change = |step: &Step| step.at <= session.now() && step.input.sets_policy();
        if let Some(index) = session.inputs().iter().rposition(is_past_change) {
            Some(Difference::Change(first_of_choice(session.inputs(), index)..index + 1))
        } else if self.baseline.is_some() && self.lookahead.is_some() {
            Some(Difference::Baseline)
        } else {
            effective::script(session.model(), Role::Balance).map(|_| Difference::Script)
        }
    }
}

impl GhostRun {
    /// Applies those of the played run's `inputs` that are new. Returns false if the ghost has to
    /// start over instead, because earlier inputs have changed or it cannot take a new one.
    fn follow_inputs(&mut self, inputs: &[Step]) -> bool {
        let Some(added) = inputs.strip_prefix(&self.inputs[..]) else { return false };
        let mut budget = Budget::slice();
        for step in added {
            let Some(player) = &self.player else { return false };
            let mut session = player.session.borrow_mut();
            // An input takes effect a microsecond after it is made.
            let is_ready = budget.advance(&mut session, Time(step.at.0 - 1));
            if !is_ready || session.apply_input(step.input.clone()).is_err() {
                return false;
            }
            self.inputs.push(step.clone());
        }
        true
    }

    /// Moves towards `to` within `budget`. Returns whether the ghost has arrived.
    fn advance(&mut self, to: Time, budget: &mut Budget) -> bool {
        let Some(player) = &mut self.player else { return true };
        if let (None, Some(changed_at)) = (self.shared, self.changed_at) {
            if !player.continue_seek(changed_at, budget) {
                return false;
            }
            self.shared = Some(Totals::since_start(&player.frame()));
        }
        player.continue_seek(to, budget)
    }
}

/// Returns the index of the first of the `inputs` with which the user came to the policy at `last`.
/// Arrow keys pass over the policies in between, which are no use as a ghost.
fn first_of_choice(inputs: &[Step], last: usize) -> usize {
    let mut first = last;
    while let [.., earlier, later] = &inputs[..=first]
        && discriminant(&earlier.input) == discriminant(&later.input)
        && later.at.since(earlier.at) < PASSING_TIME
    {
        first -= 1;
    }
    first
}

/// Returns `scenario` with the built-in rival in place of its main balancer.
fn with_rival_balancer(scenario: Scenario) -> Option<Scenario> {
    let mut changed = scenario.clone();
    changed.policies.balance = switchyard_api::policy::Policy::new(SCRIPT_RIVAL)?;
    Some(effective::with_policy_from(&scenario, changed, Role::Balance))
}
