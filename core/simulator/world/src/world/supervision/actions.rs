//! Deferred actions, which the run triggers itself and performs in a step of their own.

use super::Supervision;
use crate::world::Timer;
use crate::world::scheduler::route::Host;
use crate::world::timeline::Timeline;
use crate::world::workers::worker::Worker;
use switchyard_base::clock::Duration;
use switchyard_base::ids::Seq;
use switchyard_policies::heal::Remedy;
use switchyard_scenario::Input;

/// A deferred action that is not part of the scenario's script.
#[derive(Clone)]
pub(in crate::world) enum DeferredAction {
    Input(Box<Input>),
    /// The end of the named worker's stall, or `None` if the worker has since been paused anew.
    EndStall(Option<String>),
    /// A corrective action that a self-healing rule chose.
    Remedy(Remedy),
    /// A move of at most `tasks` tasks from `host` to less busy replicas of `tier`, or to less busy
    /// workers.
    Rebalance {
        tier: Option<usize>,
        host: Host,
        tasks: u32,
    },
    /// A check of which units of a redundant service serve.
    ReviewUnits,
}

impl DeferredAction {
    /// Returns the action that crashes `worker`.
    pub fn crash(worker: &Worker) -> Self {
        Self::Input(Input::Crash(worker.name.to_string()).into())
    }
}

impl Supervision {
    /// Returns whether a crash of `worker` is still ahead.
    pub(super) fn will_crash(&self, worker: &Worker) -> bool {
        let is_crash = |(action, _): &(DeferredAction, _)| {
            matches!(action, DeferredAction::Input(input)
                if matches!(&**input, Input::Crash(name) if **name == *worker.name))
        };
        !worker.removed && self.actions.values().any(is_crash)
    }

    /// Keeps the end of an earlier stall from resuming the worker `name`.
    pub fn cancel_stall(&mut self, name: &str) {
        for (action, _) in self.actions.values_mut() {
            if let DeferredAction::EndStall(worker) = action {
                worker.take_if(|other| other.as_str() == name);
            }
        }
    }

    pub fn defer_action(
        &mut self,
        after: Duration,
        action: DeferredAction,
        cause: Option<Seq>,
        timeline: &mut Timeline,
    ) {
        let actions = &mut self.actions;
        let number = actions.last_key_value().map_or(0, |(last, _)| last + 1);
        actions.insert(number, (action, cause));
        timeline.set_timer_at(timeline.now + after, Timer::DeferredAction(number));
    }
}
