//! Relations for nodes with several cores, on which the rules for one processor easily go wrong.

use super::case::{
    Case, draw_policy, draw_queue_where, is_time_sharing, pick, policy, reclaims, task_name,
};
use super::run::{Run, check_time};
use super::{Experiment, Relation, Verdict};
use crate::soak::laws::check_at_most;
use switchyard::clock::{Duration, Time};
use switchyard::policy::Value;
use switchyard::scenario::{Binding, NodeSpec};

pub const RELATIONS: &[Relation] = &[
    ("core_for_each_task", core_for_each_task),
    ("ample_cores", ample_cores),
    ("cores_as_nodes", cores_as_nodes),
    ("needed_victims", needed_victims),
    ("fair_to_newcomers", fair_to_newcomers),
];

/// The deterministic fair-share disciplines, each with the parameter that bounds its time slice.
const FAIR_DISCIPLINES: [(&str, &str); 3] =
    [("round_robin", "quantum"), ("stride", "quantum"), ("cfs", "sched_latency")];
const FAIR_SLICE: Duration = Duration::from_millis(200);

/// Checks that on a node with cores for all tasks, each runs as it does alone. The tasks arrive
/// together, so none gets a core that another has used.
fn core_for_each_task(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw_on_one_node(&mut experiment.rng);
    case.remove_dependencies();
    case.nodes[0].cpu = case.tasks.iter().filter_map(|task| task.cpu).sum();
    for task in &mut case.tasks {
        task.arrival = Time::ZERO;
    }
    let together = experiment.run(&case)?;

    let index = experiment.rng.below(case.tasks.len() as u64) as usize;
    case.tasks = vec![case.tasks[index].clone()];
    check_time("end", index, together.tasks[index].end, experiment.run(&case)?.end())
}

/// Checks that every placement rule gives the times of first fit if there is a core for each task,
/// all cores are equally fast, and no data is transferred. The tasks arrive together. The first
/// node has the spare cores, since `cpop` binds the critical path to it.
fn ample_cores(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.remove_overheads();
    case.draw_dependencies(rng);
    case.use_one_core_per_task();
    case.use_equal_speeds();
    case.nodes[0].cpu = case.tasks.len() as f64;
    for task in &mut case.tasks {
        task.arrival = Time::ZERO;
        task.output = 0.0;
    }
    case.policies.binding = Binding::Late;
    case.policies.queue = draw_queue_where(rng, |queue| !is_time_sharing(queue));
    case.policies.place = draw_policy(rng);

    let run = experiment.run(&case)?;
    case.policies.place = policy("first_fit");
    experiment.run(&case)?.check_same_times(&run)
}

/// Checks that a central queue serves a node with several cores like as many nodes with one. Time
/// sharing is left out, because slices that end together do so in the order of their nodes. So is
/// reclaiming, whose ties go to the first node, and I/O, after which a reservation keeps its node.
fn cores_as_nodes(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw_on_one_node(rng);
    case.remove_overheads();
    case.use_one_core_per_task();
    case.set_binding(Binding::Late);
    case.policies.queue =
        draw_queue_where(rng, |queue| !is_time_sharing(queue) && !reclaims(queue));
    let count: u16 = pick(rng, &[2, 3]);
    case.nodes[0].cpu = count.into();

    let nodes = vec![NodeSpec { count, speed: case.nodes[0].speed, ..NodeSpec::default() }];
    experiment.check_equivalent(&case, &Case { nodes, ..case.clone() })
}

/// Checks that no preempted task would have fitted beside the task that preempted it. An instant at
/// which several tasks start is not judged, because each of them chooses its victims separately.
fn needed_victims(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw_on_one_node(rng);
    case.context_switch = Duration::ZERO;
    case.policies.queue = draw_queue_where(rng, |queue| queue.build().preemptive());
    let run = experiment.run(&case)?;

    let mut has_applied = false;
    for (index, task) in run.tasks.iter().enumerate() {
        for stopped in task.intervals.iter().filter(|interval| interval.is_preempted) {
            let at = stopped.end;
            let intervals = run.tasks.iter().flat_map(|task| &task.intervals);
            if intervals.filter(|interval| interval.start == at).count() > 1 {
                continue;
            }

            has_applied = true;
            if cores_needed_with(&case, &run, index, at) <= case.nodes[0].cpu {
                return Err(format!("{} is preempted at {at}, although it fits", task_name(index)));
            }
        }
    }
    Ok(has_applied)
}

/// Checks that under fair sharing, a task gets as much service as each older task of its weight
/// while both are present, apart from a few time slices.
fn fair_to_newcomers(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw_on_one_node(rng);
    case.remove_overheads();
    case.use_one_core_per_task();
    case.nodes[0].speed = 0.5;
    let (key, slice_param) = pick(rng, &FAIR_DISCIPLINES);
    case.policies.queue = policy(key).with(slice_param, Value::Duration(FAIR_SLICE));
    let run = experiment.run(&case)?;

    let mut has_applied = false;
    for (new, newcomer) in run.tasks.iter().enumerate() {
        for (old, older) in run.tasks[..new].iter().enumerate() {
            let end = newcomer.end.min(older.end);
            if case.tasks[new].weight != case.tasks[old].weight || end <= newcomer.arrival {
                continue;
            }

            has_applied = true;
            let service = older.service_between(newcomer.arrival, end);
            let bound = newcomer.service_between(newcomer.arrival, end) + FAIR_SLICE * 4;
            let label = format!("the service of {} beside {}", task_name(old), task_name(new));
            check_at_most(&label, service.as_secs_f64(), bound.as_secs_f64())?;
        }
    }
    Ok(has_applied)
}

/// Returns the cores of the task at index `victim` and of those that run just after `at`.
fn cores_needed_with(case: &Case, run: &Run, victim: usize, at: Time) -> f64 {
    let mut cores = 0.0;
    for (index, task) in run.tasks.iter().enumerate() {
        if index == victim || task.intervals.iter().any(|run| (run.start..run.end).contains(&at)) {
            cores += case.tasks[index].cpu.unwrap_or(1.0);
        }
    }
    cores
}
