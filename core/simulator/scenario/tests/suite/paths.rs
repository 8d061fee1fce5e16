//! Tests of names in the paths of overrides, and of the hints for an unknown metric.

use switchyard_scenario::Scenario;

const SHOP: &str = "
version: 1
until: 1s
nodes: [{name: web, count: 2}, {name: db, cpu: 4}, {count: 2}, {cpu: 8}]
services: [{name: idle}, {name: mailer, requests: {cpu: 1}}]
autoscale: {services: [{service: mailer, class: mail, target: 50, max: 4}]}
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 5}}, service: 1ms, calls: [db, db.read]}
  - {class: db, nodes: [db], service: 1ms}
  - {class: db.read, nodes: [db], service: 1ms, calls: db}
  - {tasks: [{work: 1s}, {name: B, work: 1s}]}
  - {class: twin, tasks: [{work: 1s}]}
  - {class: twin, tasks: [{work: 1s}]}
  - {class: '1', tasks: [{work: 1s}]}
  - {class: mail, arrivals: {poisson: {rate: 1}}, service: 1ms}
";

/// Applies an override both to the text of [`SHOP`], as `--set` does, and to its scenario, as
/// a race does.
fn shop_with(path: &str, value: &str) -> Result<Scenario, String> {
    let from_text = Scenario::parse_with(SHOP, &[(path, value)]);
    let from_scenario = Scenario::parse(SHOP).unwrap().into_overridden(&[(path, value)]);
    assert_eq!(from_text, from_scenario, "{path}");
    from_text.map_err(|error| error.to_string())
}

#[test]
fn a_name_means_the_position_of_its_entry() {
    for (named, positional, value) in [
        ("workload.db.pool", "workload.1.pool", "3"),
        ("workload[db].pool", "workload.1.pool", "3"),
        ("workload.db.read.pool", "workload.2.pool", "3"),
        ("workload.web.calls.db.connections", "workload.0.calls.0.connections", "3"),
        ("workload.web.calls.db.read.optional", "workload.0.calls.1.optional", "true"),
        ("workload.db.read.calls.db.optional", "workload.2.calls.0.optional", "true"),
        ("workload.tasks.tasks.B.work", "workload.3.tasks.1.work", "2s"),
        ("nodes.db.count", "nodes.1.count", "8"),
        ("nodes.db", "nodes.1", "{name: db, cpu: 9}"),
        ("nodes.w6.cpu", "nodes.3.cpu", "2"),
        ("services.mailer.replicas", "services.1.replicas", "2"),
        ("autoscale.services.mailer.max", "autoscale.services.0.max", "9"),
    ] {
        let scenario = shop_with(named, value).unwrap();
        assert_eq!(scenario, shop_with(positional, value).unwrap(), "{named}");
        assert_ne!(scenario, Scenario::parse(SHOP).unwrap(), "{named}");
    }
}

#[test]
fn a_number_is_a_position_even_if_an_entry_has_that_name() {
    assert_eq!(shop_with("workload.1.priority", "3"), shop_with("workload.db.priority", "3"));
}

#[test]
fn a_name_that_fits_no_single_entry_is_refused() {
    for (path, expected) in [
        (
            "services.mailr.replicas",
            "no entry is called \"mailr\" (did you mean \"mailer\"?): expected idle, mailer, or a \
             position below 2",
        ),
        (
            "workload.twin.priority",
            "2 entries are called \"twin\": write one of their positions instead (4, 5)",
        ),
        ("nodes.web2.cpu", "\"web2\" is one of several nodes in one entry: write nodes.web to"),
        ("nodes.w4.cpu", "\"w4\" is one of several nodes in one entry: write nodes.2 to"),
        ("nodes.web3.cpu", "no entry is called \"web3\""),
        ("workload.web.nodes.web", "\"web\" is not an index in a list of 1"),
    ] {
        let error = shop_with(path, "1").unwrap_err();
        assert!(error.starts_with(&format!("{path}: {expected}")), "{error}");
    }
}

#[test]
fn an_invalid_value_is_reported_under_the_name_that_the_user_wrote() {
    for path in ["nodes.db.cpu", "workload.db.pool", "workload.web.calls.db.read.probability"] {
        let error = shop_with(path, "-2").unwrap_err();
        assert!(error.starts_with(&format!("{path}: ")), "{error}");
    }
}

#[test]
fn an_unknown_metric_gets_suggestions_that_are_valid() {
    let scenario = Scenario::parse(SHOP).unwrap();
    for (name, expected) in [
        ("error_rate", "clients.success, layers.web.error_rate"),
        ("requests.error_rate", "layers.web.error_rate"),
        ("clients.errors", "clients.failed"),
        ("p95_latency", "requests.latency.p95"),
        ("db.backlog", "try layers.db.backlog.length"),
        ("retries", "clients.amplification"),
    ] {
        let error = scenario.check_metric_name(name).unwrap_err();
        assert!(error.contains(expected), "{error}");

        let (_, rest) = error.split_once(": try ").unwrap();
        let suggestions = rest.strip_suffix(", or see `switchyard list metric`").unwrap();
        for suggestion in suggestions.split(", ") {
            shop_with("expect", &format!("{{{suggestion}: 0}}")).unwrap();
        }
    }
}

#[test]
fn a_list_of_metrics_says_whether_it_is_cut() {
    let scenario = Scenario::parse(SHOP).unwrap();
    let cut = scenario.check_metric_name("zebra").unwrap_err();
    assert!(cut.ends_with(", and more that `switchyard list metric` shows"), "{cut}");
    let whole = scenario.check_metric_name("bill.zebra").unwrap_err();
    assert!(whole.ends_with("expected one of total, node_hours"), "{whole}");
}
