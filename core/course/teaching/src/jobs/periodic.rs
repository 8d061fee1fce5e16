//! Runs periodic tasks in the simulator. `switchyard_questions::periodic` plans their jobs, and
//! analyses them.

use super::STEPS_MAX;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::Value;
use switchyard_policies::queue::QueuePolicy;
use switchyard_scenario::{NodeSpec, Policies, Scenario, Source, TaskSpec, VERSION};
use switchyard_session::session::Session;

pub use switchyard_questions::periodic::{Bar, Plan, Policy, has_periods};

/// The class of the workload, which distinguishes the scenario of a plan from others.
const CLASS: &str = "periodic tasks";

/// Returns the scenario that runs the jobs of `plan` up to its horizon.
pub fn scenario(plan: &Plan) -> Scenario {
    let mut tasks = Vec::new();
    for job in plan.jobs() {
        let task = &plan.tasks[job.task];
        tasks.push(TaskSpec {
            name: Some(format!("{} #{}", task.name, job.number)),
            class: Some(task.name.clone()),
            arrival: Time(job.time),
            work: Duration(task.wcet),
            deadline: Some(Duration(task.deadline)),
            period: Some(Duration(task.period)),
            priority: task.priority.and_then(|priority| priority.try_into().ok()),
            ..TaskSpec::default()
        });
    }

    Scenario {
        version: VERSION,
        until: Some(Time(plan.horizon)),
        nodes: vec![NodeSpec { name: Some("CPU".to_owned()), ..NodeSpec::default() }],
        workload: vec![Source { class: CLASS.to_owned(), tasks, ..Source::default() }],
        policies: Policies { queue: queue_policy(plan), ..Policies::default() },
        ..Scenario::default()
    }
}

/// Returns whether `run` looks like a result of [`scenario`].
pub fn is_periodic_run(run: &Scenario) -> bool {
    run.workload.first().is_some_and(|source| source.class == CLASS)
}

/// Returns when each job of `plan` runs, in the order of time.
///
/// # Errors
/// Returns a message if the plan is not within the limits that [`Plan::new`] keeps.
pub fn simulate(plan: &Plan) -> Result<Vec<Bar>, String> {
    // A chart may end before the first release, and a scenario needs a task.
    if plan.jobs().is_empty() {
        return Ok(Vec::new());
    }
    let mut session = Session::new(scenario(plan)).map_err(|problem| problem.to_string())?;
    if !session.advance(Time(plan.horizon), STEPS_MAX) {
        return Err(format!("the schedule takes more than {STEPS_MAX} steps"));
    }

    let mut bars = Vec::new();
    for span in session.spans() {
        let end = span.end.map_or(plan.horizon, |end| end.0);
        // The simulator numbers tasks in arrival order, which is the order of the plan's jobs.
        if span.start.0 < end {
            bars.push(Bar(span.task.index(), span.start.0, end));
        }
    }
    Ok(bars)
}

fn queue_policy(plan: &Plan) -> QueuePolicy {
    let named = |key| QueuePolicy::new(key).expect("each periodic policy has a queue policy");
    let least_laxity =
        || named("least_laxity").with("tick", Value::Duration(Duration(plan.tick())));
    match plan.policy {
        Policy::RateMonotonic => named("rate_monotonic"),
        // Option 1 of `by` is `deadline`.
        Policy::DeadlineMonotonic => named("rate_monotonic").with("by", Value::Choice(1)),
        Policy::GivenPriorities => named("priority").with("preemptive", Value::Flag(true)),
        Policy::Edf => named("edf"),
        Policy::LeastLaxity => least_laxity(),
        // Option 1 of `preempt` is `at_zero`.
        Policy::ZeroLaxity => least_laxity().with("preempt", Value::Choice(1)),
    }
}
