//! Tests of container health checks and restarts, with the times that follow from the rules of
//! Kubernetes and Docker.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::{EventKind, Trace};
use switchyard_world::view::ContainerStatus;
use switchyard_world::world::World;

/// Runs one service `web` on one node for `until` seconds.
fn run(service: &str, until: u32) -> (World, Trace) {
    let text = format!(
        "version: 1\nnodes: [{{cpu: 8}}]\nuntil: {until}s\nservices: [{{name: web, {service}}}]\n"
    );
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let mut world = World::new(&scenario).unwrap();
    let mut trace = Trace::new(1_000_000);
    world.run(Time::NEVER, &mut trace);
    (world, trace)
}

fn event_times(trace: &Trace, predicate: impl Fn(&EventKind) -> bool) -> Vec<f64> {
    trace
        .iter()
        .filter(|event| predicate(&event.kind))
        .map(|event| event.at.as_secs_f64())
        .collect()
}

fn start_times(trace: &Trace) -> Vec<f64> {
    event_times(trace, |kind| matches!(kind, EventKind::ContainerStarted { .. }))
}

fn backoff_delays(trace: &Trace) -> Vec<f64> {
    let delay = |kind: &EventKind| match kind {
        EventKind::ContainerBackedOff { delay, .. } => Some(delay.as_secs_f64()),
        _ => None,
    };
    trace.iter().filter_map(|event| delay(&event.kind)).collect()
}

#[test]
fn container_becomes_ready_when_its_checks_pass() {
    for (service, ready) in [
        ("start: 4s", Some(4.0)),
        // Kubernetes: initialDelaySeconds 0 and periodSeconds 10 are checks at 0, 10 and 20.
        ("start: 4s, readiness: {delay: 0, interval: 10s}", Some(10.0)),
        ("readiness: {delay: 0, interval: 10s}", Some(0.0)),
        ("start: 4s, readiness: {delay: 180s, interval: 10s}", Some(180.0)),
        ("readiness: {delay: 5s, interval: 10s, successes: 3}", Some(25.0)),
        // Passing liveness does not make a container ready, and readiness does not wait for the
        // liveness probe.
        ("start: 4s, liveness: {delay: 100s, interval: 10s}", Some(4.0)),
        (
            "start: 4s, liveness: {delay: 0, interval: 10s, retries: 9}, readiness: {delay: 7s, interval: 1s}",
            Some(7.0),
        ),
        // The other probes' delays begin when the startup probe has passed, at 10 s.
        ("start: 4s, startup: {delay: 0, interval: 10s}", Some(10.0)),
        (
            "start: 4s, startup: {delay: 0, interval: 10s}, readiness: {delay: 5s, interval: 10s}",
            Some(15.0),
        ),
        (
            "start: 4s, startup: {delay: 0, interval: 10s}, liveness: {delay: 50s, interval: 10s}",
            Some(10.0),
        ),
        ("start: 400s, readiness: {delay: 0, interval: 10s}", None),
        // Docker: every 5 s in the start period, then every 30 s.
        ("start: 7s, health: {start_period: 60s, start_interval: 5s}", Some(10.0)),
        ("start: 62s, health: {start_period: 60s, start_interval: 5s}", Some(90.0)),
        ("start: 7s, health: {start_period: 60s}", Some(30.0)),
    ] {
        let (world, trace) = run(service, 300);
        assert_eq!(world.view().services[0].time_to_ready, ready, "{service}");
        assert_eq!(start_times(&trace), [0.0], "{service}");
    }
}

#[test]
fn startup_and_liveness_start_a_container_again_and_readiness_does_not() {
    // Three checks at 0, 10 and 20 fail.
    let probe = "{delay: 0, interval: 10s, retries: 3}";
    for (service, expected) in [
        (format!("start: 25s, startup: {probe}"), vec![0.0, 30.0]),
        (format!("start: 25s, liveness: {probe}"), vec![0.0, 30.0]),
        (format!("start: 25s, readiness: {probe}"), vec![0.0]),
        // The other probes wait until the startup probe passes at 30 s, and then they pass too.
        (
            format!(
                "start: 25s, liveness: {probe}, startup: {{delay: 0, interval: 10s, retries: 5}}"
            ),
            vec![0.0],
        ),
    ] {
        let (_, trace) = run(&service, 45);
        assert_eq!(start_times(&trace), expected, "{service}");
    }
}

#[test]
fn hung_container_is_unready_until_liveness_restarts_it() {
    let (world, trace) = run(
        "readiness: {delay: 0, interval: 5s, timeout: 1s, retries: 1}, liveness: {delay: 0, interval: 10s, timeout: 1s, \
         retries: 3}, restart: {first: 0}, fails: {after: {fixed: 21s}, how: hang, times: 1}",
        200,
    );
    // Readiness is checked at 25 s and times out at 26 s. Liveness is checked at 30, 41 and 52 s,
    // timing out 1 s later each time.
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerUnready { .. })),
        [26.0]
    );
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerUnhealthy { .. })),
        [53.0]
    );
    assert_eq!(start_times(&trace), [0.0, 53.0], "at once the first time");
    assert_eq!(world.view().services[0].ready, 1);
}

#[test]
fn a_container_marked_as_unhealthy_goes_on_and_recovers() {
    let service = "start: 100s, health: {interval: 10s, retries: 3, unhealthy: mark}";
    let (world, trace) = run(service, 95);
    assert_eq!(
        event_times(&trace, |kind| matches!(kind, EventKind::ContainerUnready { .. })),
        [30.0]
    );
    assert_eq!(world.view().containers[0].status, ContainerStatus::Unhealthy);
    assert_eq!(world.view().services[0].ready, 0);
    let (world, trace) = run(service, 200);
    assert_eq!(start_times(&trace), vec![0.0]);
    assert_eq!(world.view().services[0].time_to_ready, Some(100.0));
    assert_eq!(world.view().containers[0].status, ContainerStatus::Ready);
}

#[test]
fn waits_before_restarts_are_those_of_the_kubelet_and_of_docker() {
    let (_, trace) = run("restart: {first: 0}, fails: {after: {fixed: 1s}, times: 9}", 3_000);
    assert_eq!(backoff_delays(&trace), [0.0, 10.0, 20.0, 40.0, 80.0, 160.0, 300.0, 300.0, 300.0]);
    let (_, trace) = run("restart: {first: 0}, fails: {after: {fixed: 601s}, times: 3}", 3_000);
    assert_eq!(backoff_delays(&trace), [0.0; 3], "a run of 600 s begins the row anew");
    let docker = "restart: {backoff: 100ms, max: 1m, reset: 10s}";
    let (_, trace) = run(&format!("{docker}, fails: {{after: {{fixed: 1s}}, times: 12}}"), 3_000);
    assert_eq!(
        backoff_delays(&trace),
        [0.1, 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 51.2, 60.0, 60.0]
    );
    let (_, trace) = run(&format!("{docker}, fails: {{after: {{fixed: 10s}}, times: 3}}"), 3_000);
    assert_eq!(backoff_delays(&trace), [0.1; 3]);
}

#[test]
fn zero_retries_differs_from_an_unset_retry_limit() {
    let (world, _) =
        run("restart: {policy: on_failure, retries: 0}, fails: {after: {fixed: 1s}}", 100);
    assert_eq!(world.view().services[0].failed, 1);
    assert_eq!(world.view().services[0].restarts, 0);
    let (world, _) =
        run("restart: {policy: on_failure, first: 0}, fails: {after: {fixed: 1s}, times: 4}", 100);
    assert_eq!(world.view().services[0].ready, 1);
    assert_eq!(world.view().services[0].restarts, 4);
}

#[test]
fn job_backoff_limit_counts_failures_of_all_containers() {
    // Both containers fail every second: at 1 s, and again at 2 s after an immediate restart.
    let job = "kind: job, replicas: 2, work: 10s, restart: {first: 0}, fails: {after: {fixed: 1s}}";
    for (limit, at) in [(0, 1.0), (1, 1.0), (2, 1.0), (3, 2.0), (4, 2.0)] {
        let (world, trace) = run(&format!("{job}, backoff_limit: {limit}"), 100);
        assert_eq!(
            event_times(&trace, |kind| matches!(kind, EventKind::ServiceFailed { .. })),
            [at],
            "{limit}"
        );
        let view = world.view();
        assert!(view.services[0].gave_up, "{limit}: {:?}", view.containers);
        assert!(view.containers.is_empty(), "{limit}: {:?}", view.containers);
        let [used_cpu, ..] = view.workers[0].used;
        assert_eq!(used_cpu, 0.0);
    }
    let (world, _) = run(
        "kind: job, replicas: 2, work: 10s, backoff_limit: 3, fails: {after: {fixed: 1s}, times: 1}",
        99,
    );
    assert!(!world.view().services[0].gave_up);
    assert_eq!(world.view().services[0].completed, 2);
}
