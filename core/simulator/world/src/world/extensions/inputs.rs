//! The inputs that change requests and supervision during a run. A new policy takes effect at
//! once, without being recorded in the ledger (the control plane's state).

use crate::world::World;
use crate::world::context::read_context;
use crate::world::supervision::DeferredAction;
use switchyard_base::failure::Failure;
use switchyard_base::ids::Seq;
use switchyard_policies::heal::Signal;
use switchyard_scenario::{Input, ResilienceContext, TimedCondition};
use switchyard_text::{Message, message};
use switchyard_trace::trace::{AnySink, ReconfiguredPart, ResilienceEvent, Site};

impl World {
    /// Validates an input that configures or tests resilience (see [`Input::resilience_key`]).
    #[inline(never)]
    pub(in crate::world) fn check_resilience_input(&self, input: &Input) -> Result<(), Message> {
        let context = ResilienceContext {
            has_end: self.setup.until.0 < u64::MAX,
            has_dependencies: self.setup.graph.is_some(),
            is_redundant: self.extensions.supervision().is_some_and(|state| state.is_redundant()),
            workers: self.workers.len(),
            is_worker: &|name| {
                self.workers.contains_name(name)
                    || self.sites().selected_workers(name).next().is_some()
            },
        };
        context.check_input(input).map_err(Message::from_error)?;

        match input {
            Input::Stall(TimedCondition { node, .. }) => {
                self.check_input(&Input::Pause(node.clone()))
            }
            Input::Warn(TimedCondition { node, .. }) => {
                self.check_input(&Input::Crash(node.clone()))
            }
            Input::Cancel(class) => self
                .setup
                .class_by_name(class)
                .map(drop)
                .ok_or_else(|| message!("there is no class {class:?}", "没有类别“{class}”")),
            Input::SetErrors(_) => Ok(()),
            _ if self.active_policies.policies.is_changed_by(input) => Ok(()),
            _ => Err(message!("this policy is already in use", "这个策略已经生效")),
        }
    }

    /// Applies a resilience input. Returns `false` if `input` must be handled elsewhere.
    #[inline(never)]
    pub(in crate::world) fn on_resilience_input(
        &mut self,
        input: &Input,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) -> bool {
        self.extensions.enable_resilience();

        match input {
            Input::SetBalance(policy) => return self.supervisor().try_canary(policy, sink),
            Input::Pause(name) => {
                self.extensions.expect_supervision_mut().cancel_stall(name);
                return false;
            }
            Input::Stall(TimedCondition { node, length }) => {
                self.on_input(&Input::Pause(node.clone()), cause, sink);
                let pause_seq = self.timeline.next_seq.0.checked_sub(1).map(Seq);
                self.extensions.expect_supervision_mut().defer_action(
                    *length,
                    DeferredAction::EndStall(Some(node.clone())),
                    pause_seq,
                    &mut self.timeline,
                );
            }
            // The worker shows signs of failure for `length`, and then crashes.
            Input::Warn(TimedCondition { node, length }) => {
                let Ok(node) = self.workers.node_by_name(node) else { return true };
                let cause = self.timeline.emit_resilience_event(
                    sink,
                    Site::Worker(node),
                    cause,
                    ResilienceEvent::FailurePredicted { node, after: *length },
                );
                self.extensions.expect_supervision_mut().defer_action(
                    *length,
                    DeferredAction::crash(&self.workers[node]),
                    cause,
                    &mut self.timeline,
                );
                self.supervisor().signal_healers(Signal::Warned(node), cause, sink);
            }
            Input::Cancel(class) => {
                let Some(class) = self.setup.class_by_name(class) else { return true };
                // Cancel the newest first. Otherwise cancelling an older request would let one that
                // waits at a guard (such as a concurrency limit) be sent.
                let open = self.extensions.expect_requests_mut().requests_of(class);
                for request in open.into_iter().rev() {
                    self.give_up_request(request, Failure::Cancelled, sink);
                }
            }
            _ => return self.reconfigure(input, cause, sink),
        }
        true
    }

    fn reconfigure(&mut self, input: &Input, cause: Option<Seq>, sink: &mut AnySink<'_>) -> bool {
        let part = match input {
            Input::SetClient(_) => ReconfiguredPart::Client,
            Input::SetErrors(_) => ReconfiguredPart::Errors,
            Input::SetStandby(_) => ReconfiguredPart::Standby,
            Input::SetRetry(_) => ReconfiguredPart::Retry,
            Input::SetGuard(_) => ReconfiguredPart::Guard,
            Input::SetAdmit(_) => ReconfiguredPart::Admit,
            Input::SetDetect(_) => ReconfiguredPart::Detect,
            Input::SetHeal(_) => ReconfiguredPart::Heal,
            _ => return false,
        };

        self.active_policies.policies.apply_input(input);
        if input.needs_clients() && !self.extensions.has_clients() {
            self.extensions.expect_requests_mut().add_default_clients(&self.routes, &self.setup);
            self.install_clients();
        }

        let requests = self.extensions.expect_requests_mut();
        match part {
            ReconfiguredPart::Retry => requests.install_retry(&self.active_policies),
            ReconfiguredPart::Guard => {
                requests.install_guards(&self.active_policies, &mut self.timeline)
            }
            ReconfiguredPart::Admit => {
                requests.install_admission(&self.active_policies, &self.setup)
            }
            ReconfiguredPart::Detect => {
                self.supervisor().install_detector();
                self.spread_site_faults();
            }
            ReconfiguredPart::Heal => self.supervisor().replace_healers(cause, sink),
            _ => {}
        }

        let cause = self.timeline.emit_resilience_event(
            sink,
            Site::Gateway,
            cause,
            ResilienceEvent::Reconfigured { part },
        );
        match input {
            Input::SetErrors(errors) => {
                self.extensions.expect_requests_mut().set_errors(errors, &read_context!(self))
            }
            Input::SetStandby(policy) => {
                self.extensions.expect_supervision_mut().set_standby(*policy.build());
                self.supervisor().fail_over_to_spares(cause, sink);
            }
            Input::SetHeal(_) => self.supervisor().signal_dead_workers(cause, sink),
            _ => {}
        }
        true
    }
}
