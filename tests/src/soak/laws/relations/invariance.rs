//! Changes of a scenario that must not change its schedule: other units, and irrelevant additions.

use super::case::{
    Case, boost_interval, draw_duration, draw_policy_where, draw_queue_where, draw_time,
    is_time_sharing, pick,
};
use super::{Experiment, Relation, Verdict};
use switchyard::scenario::{Binding, Input, NodeSpec, Source, TaskSpec};

pub const RELATIONS: &[Relation] = &[
    ("doubled_speed", doubled_speed),
    ("shifted_times", shifted_times),
    ("same_policy", same_policy),
    ("unusable_node", unusable_node),
    ("unrelated_task", unrelated_task),
    ("empty_pause", empty_pause),
];

/// The balancers whose mapping of keys depends on the number of nodes, usable or not.
const REMAPPING_BALANCERS: [&str; 5] =
    ["modulo_hash", "jump_hash", "maglev", "ring_hash", "bounded_load"];

/// Checks that doubling all work and all speeds changes no time.
fn doubled_speed(experiment: &mut Experiment) -> Verdict {
    let case = Case::draw(&mut experiment.rng);
    let mut doubled = case.clone();
    for node in &mut doubled.nodes {
        node.speed *= 2.0;
    }
    for task in &mut doubled.tasks {
        task.work = task.work * 2;
        if let Some(io) = &mut task.io {
            io.every = io.every * 2;
        }
    }
    experiment.check_equivalent(&case, &doubled)
}

/// Checks that delaying all arrivals delays the whole schedule. Priority boosts follow the clock,
/// so with them the delay is a multiple of their interval.
fn shifted_times(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let case = Case::draw(rng);
    let unit = boost_interval(&case.policies.queue).unwrap_or_else(|| draw_duration(rng, 1, 1_000));
    let delay = unit * pick(rng, &[1, 10, 100_000]);

    let mut delayed = case.clone();
    delayed.delay(delay);
    experiment.run(&case)?.check_delayed_by(delay, &experiment.run(&delayed)?)
}

/// Checks that switching to the policies that are in use changes nothing.
fn same_policy(experiment: &mut Experiment) -> Verdict {
    let case = Case::draw(&mut experiment.rng);
    let run = experiment.run(&case)?;

    let at = draw_time(&mut experiment.rng, run.end());
    let policies = case.policies.clone();
    let switched = case
        .with_step(at, Input::SetQueue(policies.queue))
        .with_step(at, Input::SetBalance(policies.balance))
        .with_step(at, Input::SetPlace(policies.place))
        .with_step(at, Input::SetPredict(policies.predict));
    run.check_same_times(&experiment.run(&switched)?)
}

/// Checks that a node that is too small for every task changes nothing, unless it remaps keys.
/// Processor sharing is left out, because it can run a task on fewer cores than it asks for.
fn unusable_node(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.policies.balance =
        draw_policy_where(rng, |balance| !REMAPPING_BALANCERS.contains(&balance.key()));
    case.policies.queue = draw_queue_where(rng, |queue| !queue.build().shares());

    let mut extended = case.clone();
    // Some policies measure work by the fastest node, so the new one is no faster than the others.
    extended.nodes.push(NodeSpec { cpu: 0.001, speed: case.nodes[0].speed, ..NodeSpec::default() });
    experiment.check_equivalent(&case, &extended)
}

/// Checks that a task on a node of its own changes nothing for the others. Binding is early, since
/// all tasks would meet in a central queue.
fn unrelated_task(experiment: &mut Experiment) -> Verdict {
    let mut case = Case::draw(&mut experiment.rng);
    case.set_binding(Binding::Early);
    // Only the added node has memory, and only the added task needs any.
    case.nodes.push(NodeSpec { cpu: 0.001, memory: 1.0, ..NodeSpec::default() });
    let run = experiment.run(&case)?;

    let task = TaskSpec {
        arrival: draw_time(&mut experiment.rng, run.end()),
        work: draw_duration(&mut experiment.rng, 200, 5_000),
        cpu: Some(0.001),
        memory: Some(1.0),
        ..TaskSpec::default()
    };
    case.background.push(Source { class: "other".into(), tasks: vec![task], ..Source::default() });
    run.check_same_times(&experiment.run(&case)?)
}

/// Checks that pausing a node for no time changes nothing, although the node then looks at its
/// queue and sets its timers again. `least_laxity` is left out, because it compares tasks only when
/// it looks. New timers may reorder slices that end together, so time sharing gets a queue per
/// core.
fn empty_pause(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut case = Case::draw(rng);
    case.policies.queue = draw_queue_where(rng, |queue| queue.key() != "least_laxity");
    if is_time_sharing(&case.policies.queue) {
        case.set_binding(Binding::Early);
        case.use_one_core_per_task();
        for node in &mut case.nodes {
            node.cpu = 1.0;
        }
    }
    let run = experiment.run(&case)?;

    for _ in 0..3 {
        let at = draw_time(&mut experiment.rng, run.end());
        case = case.with_step(at, Input::Pause("w1".into()));
        case = case.with_step(at, Input::Resume("w1".into()));
    }
    run.check_same_times(&experiment.run(&case)?)
}
