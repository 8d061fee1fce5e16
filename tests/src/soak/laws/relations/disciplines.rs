//! Relations between different policies, and the promises that a policy makes to a task.

use super::case::{
    Case, boost_interval, draw_duration, draw_queue_where, pick, policy, reclaims, task_name,
};
use super::run::{Run, TOLERANCE};
use super::{Experiment, Relation, Verdict};
use crate::soak::laws::{check_at_most, check_close};
use switchyard::clock::{Duration, Time};
use switchyard::scenario::Binding;

pub const RELATIONS: &[Relation] = &[
    ("lone_task", lone_task),
    ("greedy_is_fcfs", greedy_is_fcfs),
    ("either_binding", either_binding),
    ("srtf_is_optimal", srtf_is_optimal),
    ("reserved_task", reserved_task),
];

/// Checks that a lone task takes the same time under every discipline. The tasks form a chain, so
/// each is alone and may have to fetch its input. Early binding keeps a task on its node. There are
/// no context switches, which processor sharing does not pay for.
fn lone_task(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw(&mut experiment.rng);
    case.set_binding(Binding::Early);
    case.context_switch = Duration::ZERO;
    for (index, task) in case.tasks.iter_mut().enumerate().skip(1) {
        task.after = vec![task_name(index - 1)];
    }

    let run = experiment.run(&case)?;
    case.policies.queue = policy("fcfs");
    experiment.run(&case)?.check_same_times(&run)
}

/// Checks that `greedy` gives the times of one central FCFS queue, on equal single processors.
fn greedy_is_fcfs(experiment: &mut Experiment) -> Verdict {
    let mut central = Case::draw(&mut experiment.rng);
    central.remove_overheads();
    central.use_one_core_per_task();
    central.use_equal_speeds();
    for node in &mut central.nodes {
        node.cpu = 1.0;
    }
    central.policies.queue = policy("fcfs");
    central.set_binding(Binding::Late);

    let mut greedy = central.clone();
    greedy.policies.balance = policy("greedy");
    greedy.set_binding(Binding::Early);
    experiment.check_equivalent(&central, &greedy)
}

/// Checks that the binding does not matter with one node. The exceptions are documented: each queue
/// has its own random stream, only the central queue reclaims, and it boosts no running task. It
/// also ignores context switches when it predicts how far a running task has come, and a worker
/// cannot see its order when it chooses a processor.
fn either_binding(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut early = Case::draw_on_one_node(rng);
    early.policies.queue = draw_queue_where(rng, |queue| {
        queue.key() != "lottery" && !reclaims(queue) && boost_interval(queue).is_none()
    });
    early.set_binding(Binding::Early);
    let discipline = early.policies.queue.build();
    // Under `lpt`, the task that stopped last does not always rank last.
    let ranks_choose_core = early.policies.queue.key() == "lpt" && early.nodes[0].cpu > 1.0;
    if discipline.preemptive() || discipline.watches() || ranks_choose_core {
        early.context_switch = Duration::ZERO;
    }

    let mut late = early.clone();
    late.set_binding(Binding::Late);
    experiment.check_equivalent(&early, &late)
}

/// Checks that on one processor without overheads, every discipline ends when `srtf` does, and none
/// has a smaller total turnaround time (Schrage 1968).
fn srtf_is_optimal(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw_on_one_node(&mut experiment.rng);
    case.nodes[0].cpu = 1.0;
    case.use_one_core_per_task();
    case.remove_overheads();
    let run = experiment.run(&case)?;

    case.policies.queue = policy("srtf");
    let srtf = experiment.run(&case)?;
    check_close("the last completion", run.end().as_secs_f64(), srtf.end().as_secs_f64())?;
    check_at_most("the total turnaround of srtf", total_turnaround(&srtf), total_turnaround(&run))
}

/// Checks that later arrivals never delay the first task that has to wait, under the disciplines
/// that promise this. The tasks may fetch the output of a task that has ended before they arrive.
fn reserved_task(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.remove_overheads();
    case.set_binding(case.policies.binding);
    case.policies.queue = policy(pick(rng, &["fcfs", "easy", "conservative"]));
    case.delay(Duration::from_secs(60));
    case.tasks[0].arrival = Time::ZERO;
    case.tasks[0].output = draw_duration(rng, 100, 2_000).as_secs_f64();
    for task in &mut case.tasks[1..] {
        task.after = (0..pick(rng, &[0, 1])).map(task_name).collect();
    }

    let run = experiment.run(&case)?;
    let waiting = run.tasks.iter().position(|task| task.start() > task.arrival + TOLERANCE);
    let Some(index) = waiting else { return Ok(false) };

    case.tasks.truncate(index + 1);
    let promised = experiment.run(&case)?.tasks[index].start();
    let label = format!("the start of {}", task_name(index));
    check_at_most(&label, run.tasks[index].start().as_secs_f64(), promised.as_secs_f64())
}

fn total_turnaround(run: &Run) -> f64 {
    run.tasks.iter().map(|task| task.end.since(task.arrival).as_secs_f64()).sum()
}
