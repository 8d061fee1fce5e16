//! Relations for services and their failure handling: each kind of state belongs to a tier, a
//! replica or a queue, so a change elsewhere leaves its results alone.

use super::case::{draw_duration, one_in, pick, policy};
use super::run::{Experiment, Run};
use super::system::{System, draw_detector};
use super::{Relation, Verdict};
use crate::soak::laws::check_close;
use crate::soak::random_policy_key;
use switchyard::clock::{Duration, Time};
use switchyard::standby::Standby;

pub const RELATIONS: &[Relation] = &[
    ("idle_tier", idle_tier),
    ("failing_neighbour", failing_neighbour),
    ("calls_like_requests", calls_like_requests),
    ("guard_per_replica", guard_per_replica),
    ("queue_owns_messages", queue_owns_messages),
    ("order_of_calls", order_of_calls),
    ("availability_is_success", availability_is_success),
];

/// The counts of `main` that add up over independent loads.
const COUNTS: [&str; 4] = ["requests", "attempts", "answered", "failed"];

/// The policies that draw random numbers, which differ between calls and direct requests.
const RANDOMISED: [&str; 10] = [
    "random",
    "weighted_random",
    "power_of_d_choices",
    "peak_ewma",
    "weighted_least_request",
    "locality_weighted",
    "priority_failover",
    "bandit",
    "red",
    "priority_shedding",
];

/// A tier that gets no requests changes nothing for the others. A crash is among the faults unless
/// the workers watch each other.
fn idle_tier(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut alone = System::draw(rng);
    alone.add_trouble(rng);
    if !alone.detects_by_peers() && one_in(rng, 2) {
        let at = draw_duration(rng, 1, 1_000);
        alone.script.push(format!("{{at: {at}, {}: m2}}", pick(rng, &["crash", "isolate"])));

        // When the nodes change, their IDs decide a hash or the next turn of these balancers.
        let is_replaced = alone.heal.as_ref().is_some_and(|heal| heal.key() == "replace");
        if is_replaced || alone.balance.key().ends_with("weighted_round_robin") {
            alone.balance = policy("round_robin");
        }
        // A tier that gains a node gets a new balancer, unless it has all nodes.
        if is_replaced {
            alone.nodes.push("{name: outside, cpu: 0.1}".to_owned());
        }
    }

    let mut extended = alone.clone();
    // The new nodes are too small for a container that has lost its own.
    extended.nodes.push(format!("{{name: idle, count: {}, cpu: 0.1}}", pick(rng, &[1, 9])));
    let task = "{arrival: 1h, work: 1s, cpu: 0.1}";
    extended.classes.push(format!("{{class: idle, nodes: [idle], tasks: [{task}]}}"));
    check_same_for_main(experiment, &alone, &extended, 1.0)
}

/// A tier whose requests all time out changes nothing for an unrelated one, even if their
/// containers share nodes.
fn failing_neighbour(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut alone = System::draw(rng);
    alone.add_trouble(rng);

    let mut extended = alone.clone();
    let hosts = if alone.has_containers {
        // The nodes have cores enough for both services.
        alone.spare_cores = 1;
        extended.spare_cores = 1;
        let service = "{name: other, replicas: 2, limits: {cpu: 1}, placed_on: [m1, m2]}";
        extended.services.push(service.to_owned());
        "served_by: other"
    } else {
        extended.nodes.push("{name: other, count: 2}".to_owned());
        "nodes: [other]"
    };
    extended.classes.push(format!(
        "{{class: other, {hosts}, arrivals: {{poisson: {{rate: 15}}}}, limit: 25, \
          service: {{fixed: 200ms}}, timeout: 100ms}}"
    ));
    check_same_for_main(experiment, &alone, &extended, 1.0)
}

/// A load fares alike as the calls of one replica and as the requests of one client.
///
/// Two cases differ. `migrate` moves a request that nobody waits for, but not such a call. And a
/// gateway answers a cancelled request only when its delay by `leaky_bucket` is over.
fn calls_like_requests(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut direct = System { has_front: false, ..System::draw(rng) };
    direct.add_trouble(rng);
    if RANDOMISED.contains(&direct.balance.key()) {
        direct.balance = policy("least_connections");
    }
    direct.admit.take_if(|admit| RANDOMISED.contains(&admit.key()));
    if direct.heal.as_ref().is_some_and(|heal| heal.key() == "migrate") {
        direct.policy_keys = vec!["client: {cancel: true}".to_owned()];
    }
    if direct.guard.as_ref().is_some_and(|guard| guard.key() == "backpressure") {
        direct.admit.take_if(|admit| admit.key() == "leaky_bucket");
    }

    // The caller would be ejected for passing on the failures of its calls.
    let call_keys = vec!["optional: true".to_owned()];
    let called = System { has_front: true, call_keys, ..direct.clone() };
    check_same_for_main(experiment, &direct, &called, 1.0)
}

/// If the callee has ample capacity, three calling replicas with one load each fare as one does.
fn guard_per_replica(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut one =
        System { has_front: true, cores: 64, heal: None, admit: None, ..System::draw(rng) };
    one.main_keys.push("timeout: 300ms, retry: {fixed: {attempts: 2}}".to_owned());
    let at = draw_duration(rng, 1, 1_000);
    let input = pick(rng, &["slow: {node: m, factor: 0.05}", "set_errors: {nodes: {m: 1}}"]);
    one.script.push(format!("{{at: {at}, {input}}}"));

    let requests = one.requests.iter().flat_map(|&request| [request; 3]).collect();
    let three = System { front_nodes: 3, requests, ..one.clone() };
    check_same_for_main(experiment, &one, &three, 3.0)
}

/// Once its messages are queued, neither a fault of the producer nor the clients' default timeout
/// and retries change what becomes of them.
fn queue_owns_messages(experiment: &mut Experiment) -> Verdict {
    let rng = &mut experiment.rng;
    let mut calm = System { has_front: true, cores: 1, guard: None, ..System::draw(rng) };
    calm.work = draw_duration(rng, 300, 400);
    calm.until = Time::ZERO + Duration::from_millis(8_000);
    calm.call_keys.push("async: true".to_owned());
    calm.main_keys.push("binding: late, threads: 1".to_owned());

    // The workers might suspect each other by mistake when one of them fails.
    if calm.detects_by_peers() {
        calm.detect = None;
    }

    let mut disturbed = calm.clone();
    let (last_arrival, _) = calm.requests[calm.requests.len() - 1];
    let at = last_arrival + draw_duration(rng, 10, 500);
    match pick(rng, &["crash", "isolate", "pause", "timeout", "deadline"]) {
        "timeout" => disturbed.policy_keys.push("client: {timeout: 200ms}, retry: fixed".into()),
        "deadline" => disturbed.policy_keys.push("client: {deadline: 200ms, cancel: true}".into()),
        fault => disturbed.script.push(format!("{{at: {at}, {fault}: f}}")),
    }
    check_same_for_main(experiment, &calm, &disturbed, 1.0)
}

/// The order of two independent calls does not change the distribution of latency. The first call
/// is long for half of the requests, and the second is made for half of them, so a quarter of the
/// requests are quick. This needs a long run, so only one seed in 25 checks it.
fn order_of_calls(experiment: &mut Experiment) -> Verdict {
    const REQUESTS: u64 = 1_500;
    /// A distribution with a median of 49 ms, for which one sample takes several random numbers.
    const WORK: &str = "{hyperexponential: {p: 0.5, mean1: 70.7ms, mean2: 70.7ms}}";
    if !experiment.seed.is_multiple_of(25) {
        return Ok(false);
    }

    let rng = &mut experiment.rng;
    let mut system = System { has_front: false, guard: None, admit: None, ..System::draw(rng) };
    system.until = Time::ZERO + Duration::from_millis(8_000);
    system.heal.take_if(|heal| matches!(heal.key(), "consecutive_errors" | "success_rate"));
    system.nodes.push("{name: big, count: 2, cpu: 1000}".to_owned());

    for calls in ["a, {class: b, probability: 0.5}", "{class: b, probability: 0.5}, a"] {
        let mut system = system.clone();
        system.classes = vec![
            format!(
                "{{class: web, nodes: [big], arrivals: {{poisson: {{rate: 500}}}}, \
                  limit: {REQUESTS}, service: {{fixed: 1ms}}, calls: [{calls}], timeout: 50ms}}"
            ),
            format!("{{class: a, nodes: [big], service: {WORK}}}"),
            "{class: b, nodes: [big], service: {fixed: 100ms}}".to_owned(),
        ];

        // The bounds are 5.5 standard deviations from the mean.
        let quick = experiment.run_system(&system)?.metric("layers.web.answered")?;
        if !(283.0..=467.0).contains(&quick) {
            return Err(format!("{quick} of {REQUESTS} requests are quick with [{calls}]"));
        }
    }
    Ok(true)
}

/// The measured availability is the share of a light and even load that succeeds, apart from the
/// requests that are sent to a failed unit before it is noticed.
fn availability_is_success(experiment: &mut Experiment) -> Verdict {
    const TOLERANCE: f64 = 0.1;

    let rng = &mut experiment.rng;
    let mut system = System { guard: None, admit: None, ..System::draw(rng) };
    system.detect = Some(draw_detector(rng, 1_800));
    system.work = Duration::from_millis(1);
    system.until = Time::ZERO + Duration::from_millis(30_000);
    system.requests = (0..100).map(|index| (Time(100_000 + index * 300_000), index)).collect();
    system.main_keys.push("timeout: 100ms".to_owned());

    let standby = match random_policy_key::<Standby>(rng) {
        "active_active" => "active_active".to_owned(),
        key => format!("{{{key}: {{takeover: {}}}}}", draw_duration(rng, 1_000, 9_000)),
    };
    system.policy_keys.push(format!("standby: {standby}"));
    let needed = 1 + u32::from(system.has_front);
    system
        .scenario_keys
        .push(format!("redundancy: {{needed: {needed}, mttf: 20000h, repair: 1h}}"));

    let at = draw_duration(rng, 1_000, 10_000);
    let later = at + draw_duration(rng, 10, 15_000);
    let node = pick(rng, &["m1", "m1", "m2", "m"]);
    let (fault, repair) = match pick(rng, &["crash", "pause", "isolate", "drain", "warn"]) {
        "crash" => (format!("crash: {node}"), format!("restart: {node}")),
        "pause" => (format!("pause: {node}"), format!("resume: {node}")),
        "isolate" => (format!("isolate: {node}"), "heal: all".to_owned()),
        "drain" => (format!("drain: {node}"), format!("uncordon: {node}")),
        _ => (format!("warn: {{node: {node}, for: 8s}}"), "heal: all".to_owned()),
    };
    system.script.push(format!("{{at: {at}, {fault}}}"));
    if one_in(rng, 2) {
        system.script.push(format!("{{at: {later}, {repair}}}"));
    }

    let run = experiment.run_system(&system)?;
    let availability = run.metric("availability.measured")?;
    let success = run.metric("clients.success")?;
    if (availability - success).abs() > TOLERANCE {
        return Err(format!("the availability is {availability}, and the success {success}"));
    }
    Ok(true)
}

/// Checks that `main` has `factor` times the counts in `right` that it has in `left`, and the same
/// mean latency.
fn check_same_for_main(
    experiment: &mut Experiment,
    left: &System,
    right: &System,
    factor: f64,
) -> Verdict {
    let (left, right) = (experiment.run_system(left)?, experiment.run_system(right)?);
    let of_main = |run: &Run, name: &str| run.metric(&format!("layers.main.{name}"));
    for name in COUNTS {
        check_close(name, of_main(&right, name)?, factor * of_main(&left, name)?)?;
    }
    if of_main(&left, "answered")? == 0.0 {
        return Ok(true);
    }
    check_close("the latency", of_main(&right, "latency.mean")?, of_main(&left, "latency.mean")?)
}
