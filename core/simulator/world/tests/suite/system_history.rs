//! Tests of the recorded history of a system, against figures worked out by hand.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::failure::Failure;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::system::{REPLICAS_MAX, SystemHistory, TierKind, WINDOWS_MAX};
use switchyard_world::view::Health;
use switchyard_world::world::World;

/// Five requests at once, for three threads, two connections and one core of the database.
const FUNNEL: &str = "
version: 1
until: 10s
nodes: [{name: web, cpu: 4}, {name: db}]
workload:
  - class: web
    nodes: [web]
    threads: 3
    tasks: [{work: 100ms}, {work: 100ms}, {work: 100ms}, {work: 100ms}, {work: 100ms}]
    calls: [{class: db, connections: 2}]
  - {class: db, nodes: [db], service: {fixed: 1s}}
";

/// A steady load of two cores, without clients.
const STEADY: &str = "
version: 1
until: 10s
nodes: [{name: w, count: 4}]
workload: [{class: web, arrivals: {deterministic: {every: 10ms}}, service: {fixed: 20ms}}]
";

fn new_world(text: &str, changes: &[(&str, &str)]) -> World {
    World::new(&Scenario::parse_with(text, changes).unwrap()).unwrap()
}

fn record(text: &str, changes: &[(&str, &str)]) -> SystemHistory {
    let mut world = new_world(text, changes);
    world.record_system();
    world.run(Time::NEVER, &mut ());
    world.system_history().filter(|history| history.is_complete).unwrap()
}

#[test]
fn a_window_shows_where_each_request_waits() {
    let history = record(FUNNEL, &[]);
    assert_eq!(history.topology.tiers[1].kind, TierKind::Database);
    let first = &history.windows[0];
    let [web, db] = [0, 1].map(|tier| first.tiers[tier].total);
    assert_eq!((web.queued, web.awaiting_call, web.threads, web.tries), (2, 3, Some(3), 5));
    assert_eq!((db.queued, db.working, first.tiers[1].backlog), (1, 1, 1));
    assert_eq!((web.busy_cores, db.busy_cores), (0.3, 0.9));
    let pool = first.edges[1].pool.unwrap();
    assert_eq!((pool.size, pool.in_use, pool.waiting), (2, 2, 1));
    // The third call waits 1 s for its connection, 1 s for the core, and works for 1 s.
    assert_eq!(history.windows[1].edges[1].pool.unwrap().total_wait, Duration::SECOND);
    assert_eq!(history.windows[3].edges[1].mean_latency(), Some(Duration::from_secs(3)));
    assert_eq!(history.windows[3].tiers[1].mean_latency(), Some(Duration::from_secs(2)));
    assert_eq!(history.merged(0..10).clients.share_within(Duration::from_secs(3)), Some(0.4));
}

#[test]
fn failed_requests_count_in_the_percentiles() {
    let history = record(FUNNEL, &[("workload.0.timeout", "1.5s")]);
    let window = &history.windows[1];
    assert_eq!(window.edges[0].failed_tries.count(Failure::Timeout), 4);
    assert_eq!(window.clients.error_rate(), Some(0.8));
    assert_eq!(window.clients.p99.unwrap().latency, Duration::from_millis(1_500));
}

#[test]
fn threads_beyond_the_cores_wait_for_one() {
    let history = record(FUNNEL, &[("workload.1.threads", "2")]);
    let db = history.windows[0].tiers[1].total;
    assert_eq!((db.queued, db.working, db.awaiting_core), (0, 1, 1));
}

#[test]
fn recording_changes_neither_events_nor_metrics() {
    let [plain, recorded] = [false, true].map(|is_recorded| {
        let mut world = new_world(FUNNEL, &[("until", "4.55s"), ("workload.0.timeout", "3s")]);
        if is_recorded {
            world.record_system();
        }
        let mut fingerprint = Fingerprint::default();
        world.run(Time::NEVER, &mut fingerprint);
        (fingerprint.value(), world.metrics(), world.layers())
    });
    assert_eq!(plain, recorded);
}

#[test]
fn a_copy_that_is_read_midway_has_the_same_history() {
    let mut world = new_world(FUNNEL, &[]);
    world.record_system();
    world.run(Time(2_000_000), &mut ());
    assert_eq!(world.system_history().unwrap().windows.len(), 2);
    let mut copy = world.clone();
    copy.run(Time::NEVER, &mut ());
    assert_eq!(copy.system_history(), Some(record(FUNNEL, &[])));
}

#[test]
fn tasks_without_clients_count_as_requests() {
    let window = &record(STEADY, &[]).windows[5];
    assert_eq!((window.edges[0].requests, window.clients.answered), (100, 100));
    assert_eq!(window.tiers[0].total.cpu(), 0.5);
    assert_eq!(window.clients.median.unwrap().latency, Duration::from_millis(20));
}

#[test]
fn containers_are_replicas_as_they_come() {
    let changes = [
        ("services", "[{name: api, replicas: 3, requests: {cpu: 1}}]"),
        ("workload.0.served_by", "api"),
        ("script", "[{at: 10s, scale: {service: api, replicas: 4}}]"),
        ("until", "30s"),
    ];
    let history = record(STEADY, &changes);
    let [before, after] = [9, 28].map(|index| &history.windows[index].tiers[0]);
    assert_eq!((before.replica_count, after.replica_count), (3, 4));
    assert!(after.replicas.iter().all(|replica| replica.name.starts_with("api-")));
    assert!((after.total.cpu() - 0.5).abs() < 1e-6, "{after:?}");
}

#[test]
fn runs_of_any_length_have_a_bounded_number_of_windows() {
    assert_eq!(record(STEADY, &[("until", "1s")]).windows.len(), 10);
    for until in ["72h", "null"] {
        let arrivals = ("workload.0.arrivals.deterministic.every", "200s");
        let history = record(STEADY, &[("until", until), arrivals, ("workload.0.limit", "1000")]);
        assert!((WINDOWS_MAX / 2..=WINDOWS_MAX).contains(&history.windows.len()));
        let whole = history.merged(0..WINDOWS_MAX);
        assert_eq!((whole.start, whole.clients.answered), (Time::ZERO, 1_000));
        assert!((whole.tiers[0].total.busy_cores * whole.seconds() - 20.0).abs() < 1e-6);
    }
}

#[test]
fn a_huge_tier_lists_its_crashed_replica() {
    let script = ("script", "[{at: 10ms, crash: w7777}, {at: 20ms, crash: w7777}]");
    let history = record(STEADY, &[("nodes.0.count", "10000"), ("until", "200ms"), script]);
    assert_eq!(history.inputs.len(), 1, "the second crash is refused");
    let tier = &history.windows[1].tiers[0];
    assert_eq!((tier.replica_count, tier.down_count, tier.total.cores), (10_000, 1, 9_999.0));
    assert_eq!(tier.replicas.len(), REPLICAS_MAX);
    assert!(tier.replicas.iter().any(|replica| replica.health == Health::Crashed));
    assert!(tier.replicas.iter().any(|replica| replica.load.cpu() > 0.0));
}
