//! Runs with scripted policies: each step is metered, and the first error of a script ends the run after its step.
//!
//! Operations count as steps of the world. So whatever bounds steps, a frame of the page or the judging of an exercise, bounds
//! scripts too.

use super::World;
use super::scheduler::policies::PolicyChoice;
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::interpreter::{Datum, PRINTED_MAX};
use switchyard_base::policy::{Family, Policy};
use switchyard_policies::queue::{Item, QueueDiscipline};
use switchyard_policies::script::{Halt, PrintedLine, Role, meter, records};
use switchyard_scenario::Problem;
use switchyard_trace::trace::AnySink;

/// So many operations take about as long as a step without a script.
const OPERATIONS_PER_STEP: u64 = 16;
/// The most operations at one moment of simulated time, and what each task that arrives at that moment adds.
const OPERATIONS_PER_INSTANT: u64 = 3_000_000;
const OPERATIONS_PER_ARRIVAL: u64 = 20_000;

/// The most operations for the keys of one view. A script may be slow only between events, where no step would notice.
const OPERATIONS_PER_VIEW: u64 = 500_000;

/// What a run with scripts has besides.
#[derive(Clone, Default)]
pub(super) struct Scripts {
    halt: Option<Halt>,
    instant: Time,
    /// Operations at that moment, and the tasks that had arrived before it.
    operation_count: u64,
    arrived_count: u64,
    /// The first lines, and 1 more if there were more. Checkpoints share them.
    printed: Arc<Vec<PrintedLine>>,
}

/// Tells the script of a policy the names of the classes and tenants.
pub(super) fn share_names<F: Family>(policy: &mut Policy<F>, classes: &[String], tenants: &[String]) {
    if let Some(script) = policy.script_slot_mut() {
        *script = script.with_names(classes, tenants);
    }
}

impl PolicyChoice {
    pub(super) fn share_names(&mut self, classes: &[String], tenants: &[String]) {
        match self {
            Self::Queue(policy) => share_names(policy, classes, tenants),
            Self::Balance(policy) => share_names(policy, classes, tenants),
            Self::Place(policy) => share_names(policy, classes, tenants),
            Self::Predict(_) => {}
        }
    }
}

impl World {
    /// The error of a script at which the run has stopped for good. Its figures are then those of an unfinished run.
    pub fn script_fault(&self) -> Option<&Halt> {
        self.scripts.as_ref()?.halt.as_ref()
    }

    /// Refuses a run that a script has stopped, whose figures must not pass for results.
    ///
    /// # Errors
    /// The [`World::script_fault`].
    pub fn check_scripts(&self) -> Result<(), Problem> {
        self.script_fault().map_or(Ok(()), |halt| Err(Problem { path: String::new(), message: halt.to_string() }))
    }

    /// The first 1,000 lines that scripts have written with `print` and `debug`. They are no part of the trace.
    pub fn script_output(&self) -> &[PrintedLine] {
        self.scripts.as_ref().map_or(&[], |scripts| &scripts.printed[..scripts.printed.len().min(PRINTED_MAX)])
    }

    /// True when scripts have written more than [`World::script_output`] keeps.
    pub fn is_script_output_cut(&self) -> bool {
        self.scripts.as_ref().is_some_and(|scripts| scripts.printed.len() > PRINTED_MAX)
    }

    /// Bounds the scripts that a view calls.
    pub(super) fn with_view_budget<T>(look: impl FnOnce() -> T) -> T {
        meter::meter_separately(OPERATIONS_PER_VIEW, look)
    }

    #[inline(never)]
    pub(super) fn run_metered(&mut self, until: Time, most: u64, sink: &mut AnySink<'_>) -> u64 {
        let Some(mut scripts) = self.scripts.take() else { return 0 };
        let start = self.steps;
        while self.steps - start < most && scripts.halt.is_none() {
            let arrivals = self.counts.arrived - scripts.arrived_count;
            meter::start(
                (OPERATIONS_PER_INSTANT + OPERATIONS_PER_ARRIVAL * arrivals).saturating_sub(scripts.operation_count),
            );
            // With its scripts taken out, the world steps as any other.
            let before = self.counts.arrived;
            let stepped = self.run_steps(until, 1, sink) == 1;
            let meter::MeterReading { operations_spent, halt, printed } = meter::stop(self.now);
            self.scripts = None; // an alarm may have scheduled another script
            if self.now != scripts.instant {
                scripts.instant = self.now;
                scripts.operation_count = 0;
                scripts.arrived_count = before;
            }
            for line in printed.into_iter().take(PRINTED_MAX + 1 - scripts.printed.len()) {
                Arc::make_mut(&mut scripts.printed).push(line);
            }
            scripts.operation_count += operations_spent;
            scripts.halt = halt;
            self.steps += operations_spent / OPERATIONS_PER_STEP;
            if !stepped {
                break;
            }
        }
        self.scripts = Some(scripts);
        (self.steps - start).min(most)
    }

    /// The present values of the names of a role, as a script would write them: those of the task that is next or else runs, of the
    /// first node, and of the first autoscaler's last look. A name without a value is left out.
    pub fn script_values(&self, role: Role) -> Vec<(&'static str, String)> {
        let script = self
            .active_policies
            .policies
            .script(role)
            .cloned()
            .unwrap_or_default()
            .with_names(&self.setup.classes, &self.setup.tenants);
        let task = Self::with_view_budget(|| self.next_item()).map(|item| records::task(&script, &item, item.mark));
        let node = self.dispatcher().nodes.iter().find(|node| node.up).map(records::node);
        let shown: Vec<_> = task.into_iter().chain(node).chain(self.script_metrics()).collect();
        let value = |name: &str| match name.split_once('.') {
            None => (name == "now").then(|| records::seconds(self.now.0)),
            Some((_, "turn")) if self.active_policies.policies.queue.script().is_none() => None,
            Some((of, field)) => shown.iter().find_map(|datum| {
                let Datum::Record(record, fields) = datum else { return None };
                let place = record.fields().iter().position(|known| *known == field && record.name() == of)?;
                fields.get(place).cloned()
            }),
        };
        role.names().filter_map(|name| Some((name.name, records::format_field(&value(name.name)?)))).collect()
    }

    fn next_item(&self) -> Option<Item> {
        let first = |queue: &dyn QueueDiscipline| queue.first(self.now, 1).pop();
        let running = || self.workers.iter().find_map(|worker| worker.current_items(self.now).next());
        let waiting = || self.workers.iter().flat_map(|worker| worker.servers()).find_map(|it| first(&*it.queue));
        first(&*self.dispatcher().central_queue).or_else(waiting).or_else(running)
    }
}
