//! Actions: checks and applies each input by its meaning. Delaying a message, mending one link,
//! flushing a cache, changing the load and cancelling the scripted faults are carried out here.

use crate::world::clients::source::generators;
use crate::world::context::read_context;
use crate::world::control::plane::ControlPlane;
use crate::world::faults::schedule::Inputs;
use crate::world::network::link::Network;
use crate::world::network::site::Sites;
use crate::world::setup::Setup;
use crate::world::statistics::Statistics;
use crate::world::timeline::Timeline;
use crate::world::{Timer, World};
use switchyard_base::ids::Seq;
use switchyard_scenario::{Input, Step};
use switchyard_text::{Message, message};
use switchyard_trace::trace::{AnySink, EventKind, Site};

impl World {
    /// Returns the scripted and random faults that are still to come, soonest first.
    pub fn pending_faults(&self) -> Vec<&Step> {
        let normal_sync = self.control_plane.replicated.as_ref().map(|plane| plane.sync_time);
        let mut faults = Vec::new();
        for (index, step) in self.inputs.script[..self.setup.script_steps].iter().enumerate() {
            let is_pending = self.timeline.now < step.at && step.at <= self.setup.until;
            let is_fault = match step.input {
                Input::SlowDisk { sync, .. } => Some(sync) > normal_sync,
                _ => step.input.is_fault(),
            };
            if is_pending && is_fault && !self.inputs.is_cancelled(index) {
                faults.push(step);
            }
        }
        Step::sort_by_time(&mut faults);
        faults
    }

    pub(super) fn check_action(&self, input: &Input) -> Result<(), Message> {
        match input {
            Input::Cancel(_) | Input::Stall(_) => {
                self.parts.require_resilience()?;
                (self.parts.expect_resilience().check_resilience_input)(self, input)
            }
            &Input::DelayMessage { message, .. } => {
                self.sites().check_in_flight(message, &self.network)
            }
            Input::MendLink(first, second) => {
                self.sites().find_cut_link(first, second, &self.network).map(drop)
            }
            Input::Flush(name) => self.sites().flush_targets(name).map(drop),
            Input::SetLoad(change) => {
                let has_source = generators(change.class.as_deref(), &self.setup).next().is_some();
                change.check(has_source).map_err(|problem| problem.message)
            }
            Input::CancelFaults => Ok(()),
            _ => self.check_plain_input(input),
        }
    }

    pub(super) fn apply_action(
        &mut self,
        input: &Input,
        cause: Option<Seq>,
        sink: &mut AnySink<'_>,
    ) {
        match input {
            Input::Cancel(_) | Input::Stall(_) => {
                (self.parts.expect_resilience().on_resilience_input)(self, input, cause, sink);
                return;
            }
            &Input::DelayMessage { message, by } => {
                self.containers.disturbed_at =
                    self.containers.disturbed_at.max(self.timeline.now + by);
                self.network.delay_message(Seq(message), by, &mut self.timeline);
                self.control_plane.delay_packet(
                    Seq(message),
                    by,
                    &mut self.network,
                    &mut self.timeline,
                );
            }
            Input::MendLink(first, second) => {
                if let Ok(ends) = self.sites().find_cut_link(first, second, &self.network) {
                    self.network.mend_link(
                        ends,
                        &mut self.control_plane,
                        &mut self.stats,
                        &mut self.timeline,
                        sink,
                    );
                }
            }
            Input::Flush(name) => self.extensions.flush_caches(name, &read_context!(self)),
            Input::SetLoad(change) => self.sources.set_load(
                change.percent,
                change.class.as_deref(),
                &self.setup,
                &mut self.timeline,
            ),
            Input::CancelFaults => self.inputs.cancel_faults(&self.setup, &mut self.timeline),
            _ => return self.apply_plain_input(input, cause, sink),
        }
        self.extensions.review_units_soon(&mut self.timeline);
    }
}

impl Sites<'_> {
    /// Returns the named ends of a link that is cut in at least one direction.
    pub(super) fn find_cut_link(
        &self,
        first: &str,
        second: &str,
        network: &Network,
    ) -> Result<[Site; 2], Message> {
        let from = self.site_by_name(first)?;
        let to = self.site_by_name(second)?;
        if network.is_cut(from, to) || network.is_cut(to, from) {
            Ok([from, to])
        } else {
            Err(message!(
                "the link between {first} and {second} is not cut",
                "{first} 与 {second} 之间的链路没有切断"
            ))
        }
    }
}

impl Network {
    fn mend_link(
        &mut self,
        [first, second]: [Site; 2],
        control_plane: &mut ControlPlane,
        stats: &mut Statistics,
        timeline: &mut Timeline,
        sink: &mut AnySink<'_>,
    ) {
        timeline.periodic_timers -= self.mend(first, second);
        let kind = match self.cuts().len() as u32 {
            0 => EventKind::NetworkHealed,
            cut_links => EventKind::NetworkCut { ways: cut_links },
        };
        timeline.emit(sink, Site::Gateway, None, kind);
        control_plane.update_availability(self, &mut stats.counts, timeline.now);
    }
}

impl Inputs {
    fn cancel_faults(&mut self, setup: &Setup, timeline: &mut Timeline) {
        let now = timeline.now;
        let script = &self.script;
        let is_this_step = |step: &Step| step.at == now && step.input == Input::CancelFaults;
        // The step of an alarm is not in the script, and counts as following it.
        let position = script.iter().rposition(is_this_step).unwrap_or(script.len());
        self.cancelling_step = self.cancelling_step.max(Some(position));
        for (index, step) in script[..setup.script_steps].iter().enumerate() {
            if step.at > now && step.input.is_fault_or_repair() && self.is_cancelled(index) {
                timeline.event_queue.remove_matching(Timer::ScriptStep(index as u32));
            }
        }
    }

    /// Returns whether a cancellation covers the scripted or random fault at `index`. Steps listed
    /// after the cancellation stay, because in a saved run they are the user's later actions.
    fn is_cancelled(&self, index: usize) -> bool {
        let is_random = index >= self.scenario_steps;
        self.cancelling_step.is_some_and(|position| is_random || index < position)
    }
}
