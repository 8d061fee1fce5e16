//! Runs with scripted policies: a meter counts the script operations of each step, and the first
//! error of a script ends the run after its step.
//!
//! Script operations count as simulation steps. Any limit on steps, such as that of an animation
//! frame or of grading an exercise, therefore limits scripts too.

use super::World;
use super::scheduler::policies::PolicyChoice;
use crate::world::context::{ReadContext, read_context};
use std::sync::Arc;
use switchyard_base::clock::Time;
use switchyard_base::interpreter::{PRINTED_LINES_MAX, ScriptValue};
use switchyard_base::policy::{Family, Policy};
use switchyard_base::program;
use switchyard_policies::queue::{Item, QueueDiscipline};
use switchyard_policies::script::{PrintedLine, Role, ScriptFailure, meter, records};
use switchyard_scenario::Problem;
use switchyard_text::Message;
use switchyard_trace::trace::AnySink;

/// Number of script operations that take about as long as one step without a script.
const OPERATIONS_PER_STEP: u64 = 16;
/// Maximum number of script operations at one instant of simulated time.
const OPERATIONS_PER_INSTANT: u64 = 3_000_000;
/// Additional operations allowed for each task that arrives at that instant.
const OPERATIONS_PER_ARRIVAL: u64 = 20_000;

/// Maximum number of operations for computing the queue keys of one view. A script might be slow
/// only between events, where no step would meter it.
const OPERATIONS_PER_VIEW: u64 = 500_000;

/// The additional state of a run with scripts.
#[derive(Clone, Default)]
pub(super) struct Scripts {
    /// The script error that stopped the run.
    halt: Option<ScriptFailure>,
    instant: Time,
    /// Number of operations spent at `instant`.
    operation_count: u64,
    /// Number of tasks that had arrived before `instant`.
    arrived_count: u64,
    /// The first [`PRINTED_LINES_MAX`] printed lines, plus 1 if there were more. Checkpoints share
    /// them.
    printed: Arc<Vec<PrintedLine>>,
}

/// Passes the names of the task classes and tenants to a policy's script.
pub(super) fn pass_names_to_script<F: Family>(
    policy: &mut Policy<F>,
    classes: &[String],
    tenants: &[String],
) {
    if let Some(script) = policy.script_mut() {
        *script = script.with_names(classes, tenants);
    }
}

impl PolicyChoice {
    pub(super) fn pass_names_to_script(&mut self, classes: &[String], tenants: &[String]) {
        match self {
            Self::Queue(policy) => pass_names_to_script(policy, classes, tenants),
            Self::Balance(policy) => pass_names_to_script(policy, classes, tenants),
            Self::Place(policy) => pass_names_to_script(policy, classes, tenants),
            Self::Predict(_) => {}
        }
    }
}

impl World {
    /// Returns the script error that permanently stopped the run, if any. The metrics are then
    /// those of an unfinished run.
    pub fn script_fault(&self) -> Option<&ScriptFailure> {
        self.scripts.as_ref()?.halt.as_ref()
    }

    /// Checks that no script has stopped the run, so that its partial metrics are not mistaken for
    /// results.
    ///
    /// # Errors
    /// Returns an error if there is a [`World::script_fault`].
    pub fn check_scripts(&self) -> Result<(), Problem> {
        self.script_fault().map_or(Ok(()), |halt| {
            Err(Problem { path: String::new(), message: Message::from_error(halt) })
        })
    }

    /// Returns the first 1,000 lines that scripts have written with `print` and `debug`. They are
    /// not part of the trace.
    pub fn script_output(&self) -> &[PrintedLine] {
        self.scripts
            .as_ref()
            .map_or(&[], |scripts| &scripts.printed[..scripts.printed.len().min(PRINTED_LINES_MAX)])
    }

    /// Returns whether scripts have written more than [`World::script_output`] keeps.
    pub fn is_script_output_truncated(&self) -> bool {
        self.scripts.as_ref().is_some_and(|scripts| scripts.printed.len() > PRINTED_LINES_MAX)
    }

    #[inline(never)]
    pub(super) fn run_metered(
        &mut self,
        until: Time,
        max_steps: u64,
        sink: &mut AnySink<'_>,
    ) -> u64 {
        program::never_in_small("scripted policies");
        let Some(mut scripts) = self.scripts.take() else { return 0 };
        let start = self.timeline.steps;

        while self.timeline.steps - start < max_steps && scripts.halt.is_none() {
            let step_time = self.next_step_time().min(until).max(self.timeline.now);
            if step_time != scripts.instant {
                scripts.instant = step_time;
                scripts.operation_count = 0;
                scripts.arrived_count = self.stats.counts.arrived;
            }

            let arrivals = self.stats.counts.arrived - scripts.arrived_count;
            meter::start_step(
                (OPERATIONS_PER_INSTANT + OPERATIONS_PER_ARRIVAL * arrivals)
                    .saturating_sub(scripts.operation_count),
            );
            meter::set_step_time(step_time);

            // `self.scripts` has been taken, so `run_steps` runs an ordinary step and does not
            // recurse.
            let stepped = self.run_steps(until, 1, sink) == 1;
            let meter::MeterReading { operations_spent, halt, printed } =
                meter::finish_step(self.timeline.now);
            self.scripts = None; // an alarm may have scheduled another script

            for line in printed.into_iter().take(PRINTED_LINES_MAX + 1 - scripts.printed.len()) {
                Arc::make_mut(&mut scripts.printed).push(line);
            }
            scripts.operation_count += operations_spent;
            scripts.halt = halt;
            self.timeline.steps += operations_spent / OPERATIONS_PER_STEP;
            if !stepped {
                break;
            }
        }

        self.scripts = Some(scripts);
        (self.timeline.steps - start).min(max_steps)
    }

    /// Returns the time of the next step, which is a pending decision or else the next timer.
    fn next_step_time(&mut self) -> Time {
        if self.must_decide() {
            return self.timeline.now;
        }
        self.timeline.event_queue.peek().unwrap_or(self.timeline.now)
    }

    /// Returns the current values of the variables available to a script of `role`, in script
    /// syntax. They describe the next task (or else a running one), the first node that is up, and
    /// the first autoscaler's last evaluation. Variables without a value are omitted.
    pub fn script_values(&self, role: Role) -> Vec<(&'static str, String)> {
        let script = self
            .active_policies
            .policies
            .script(role)
            .cloned()
            .unwrap_or_default()
            .with_names(&self.setup.classes, &self.setup.tenants);

        // `item.mark` is the queue policy's private state for the task.
        let item = with_view_budget(|| next_item(&read_context!(self)));
        let task = item.map(|item| records::task_record(&script, &item, item.mark));
        let nodes = self.nodes_for_policy(&item.map(|item| item.demand).unwrap_or_default());
        let node = nodes.iter().find(|node| node.up).map(records::node_record);
        let current_records: Vec<_> =
            task.into_iter().chain(node).chain(self.extensions.script_metrics()).collect();

        let value = |name: &str| match name.split_once('.') {
            None => (name == "now").then(|| records::seconds(self.timeline.now.0)),
            Some((_, "turn")) if self.active_policies.policies.queue.script().is_none() => None,
            Some((record_name, field)) => current_records.iter().find_map(|datum| {
                let ScriptValue::Record(record, fields) = datum else { return None };
                let index = record
                    .fields()
                    .iter()
                    .position(|candidate| *candidate == field && record.name() == record_name)?;
                fields.get(index).cloned()
            }),
        };
        role.names()
            .filter_map(|name| Some((name.name, records::format_field(&value(name.name)?))))
            .collect()
    }
}

/// Calls `build_view` with a limit on the operations of the scripts that it runs.
pub(super) fn with_view_budget<T>(build_view: impl FnOnce() -> T) -> T {
    meter::meter_separately(OPERATIONS_PER_VIEW, build_view)
}

fn next_item(cx: &ReadContext<'_>) -> Option<Item> {
    let first = |queue: &dyn QueueDiscipline| queue.first(cx.now, 1).pop();
    let running = || cx.workers.iter().find_map(|worker| worker.current_items(cx.now).next());
    let waiting = || {
        cx.workers
            .iter()
            .flat_map(|worker| worker.servers())
            .find_map(|server| first(&*server.queue))
    };
    first(&*cx.control_plane.shown_dispatcher().central_queue).or_else(waiting).or_else(running)
}
