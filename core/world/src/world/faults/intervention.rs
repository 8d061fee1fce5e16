//! Interventions: delaying a message, mending one link, and cancelling the scripted faults.

use crate::world::{Timer, World};
use switchyard_base::ids::Seq;
use switchyard_scenario::{Intervention, Step};
use switchyard_text::localise;
use switchyard_trace::trace::{AnySink, EventKind, Site};

impl World {
    /// Returns the scripted and random faults that are still to come, soonest first.
    pub fn pending_faults(&self) -> Vec<&Step> {
        let mut faults = Vec::new();
        for (index, step) in self.inputs.script[..self.setup.script_steps].iter().enumerate() {
            let is_pending = self.timeline.now < step.at && step.at <= self.setup.until;
            if is_pending && step.input.is_fault() && !self.is_cancelled(index) {
                faults.push(step);
            }
        }
        Step::sort_by_time(&mut faults);
        faults
    }

    pub(super) fn on_intervention(&mut self, intervention: Intervention, sink: &mut AnySink<'_>) {
        match intervention {
            Intervention::DelayMessage { message, by } => {
                self.network.delay_message(Seq(message), by, &mut self.timeline);
                self.delay_packet(Seq(message), by);
            }
            Intervention::MendLink(first, second) => {
                if let Ok(ends) = self.find_cut_link(first, second) {
                    self.mend_link(ends, sink);
                }
            }
            Intervention::FlushCache(name) => self.flush_caches(name),
            Intervention::CancelFaults => self.cancel_faults(),
            _ => {}
        }
    }

    /// Returns the named ends of a link that is cut in at least one direction.
    pub(super) fn find_cut_link(&self, first: &str, second: &str) -> Result<[Site; 2], String> {
        let from = self.site_by_name(first)?;
        let to = self.site_by_name(second)?;
        if self.network.is_cut(from, to) || self.network.is_cut(to, from) {
            Ok([from, to])
        } else {
            Err(localise!(
                "the link between {first} and {second} is not cut",
                "{first} 与 {second} 之间的链路没有切断"
            ))
        }
    }

    fn mend_link(&mut self, [first, second]: [Site; 2], sink: &mut AnySink<'_>) {
        self.timeline.periodic_timers -= self.network.mend(first, second);
        let kind = match self.network.cuts().len() as u32 {
            0 => EventKind::NetworkHealed,
            ways => EventKind::NetworkCut { ways },
        };
        self.timeline.emit(sink, Site::Gateway, None, kind);
        self.control_plane.update_availability(
            &self.network,
            &mut self.stats.counts,
            self.timeline.now,
        );
    }

    fn cancel_faults(&mut self) {
        let now = self.timeline.now;
        let script = &self.inputs.script;
        let is_this_step = |step: &Step| {
            step.at == now && step.input.intervention() == Some(Intervention::CancelFaults)
        };
        // The step of an alarm is not in the script, and counts as following it.
        let position = script.iter().rposition(is_this_step).unwrap_or(script.len());
        self.inputs.cancelling_step = self.inputs.cancelling_step.max(Some(position));
        for (index, step) in script[..self.setup.script_steps].iter().enumerate() {
            if step.at > now && step.input.is_fault_or_repair() && self.is_cancelled(index) {
                self.timeline.event_queue.remove_matching(Timer::ScriptStep(index as u32));
            }
        }
    }

    /// Returns whether a cancellation covers the scripted or random fault at `index`. Steps listed
    /// after the cancellation stay, because in a saved run they are the user's later actions.
    fn is_cancelled(&self, index: usize) -> bool {
        let is_random = index >= self.inputs.scenario_steps;
        self.inputs.cancelling_step.is_some_and(|position| is_random || index < position)
    }
}
