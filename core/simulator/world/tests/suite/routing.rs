//! Tests that lists and indices which are updated step by step give the choices and explanations of
//! a scan of all candidates.

use switchyard_base::clock::Time;
use switchyard_scenario::RunConfig;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

/// Two tiers that are large enough to be indexed, whose candidates fill up, fail and leave.
const SCENARIO: &str = "
version: 1
until: 3s
nodes: [{name: a, count: 10}, {name: b, count: 20}, {name: c, count: 10, weight: 2}]
services: [{name: api, replicas: 50, requests: {cpu: 0.01}, limits: {cpu: 1}}]
workload:
  - {class: web, nodes: [a, c], cpu: 0.5, arrivals: {poisson: {rate: 150}},
     service: {exponential: {mean: 100ms}}, retry: {hedge: {delay: 200ms}}}
  - {class: api, served_by: api, arrivals: {poisson: {rate: 150}},
     service: {exponential: {mean: 300ms}}}
policies:
  queue_limit: 1
  admit: {queue_length: {limit: 6}}
  detect: {heartbeat: 200ms, timeout: 500ms}
script: [{at: 1s, crash: a2}, {at: 2s, restart: a2}, {at: 2s, scale: {service: api, replicas: 30}}]
";

#[test]
fn large_tiers_keep_the_fingerprints_of_a_full_scan() {
    // These come from a version that rebuilt and scanned the candidates for each task.
    let expected = [
        ("round_robin", "796cdb15f7711740"),
        ("random", "cab2a043edead896"),
        ("least_connections", "9b89b2e5c6726033"),
        ("power_of_d_choices", "0a4fe86de40292ed"),
    ];
    for (balancer, expected) in expected {
        let config = RunConfig::parse_with(SCENARIO, &[("policies.balance", balancer)]).unwrap();
        let mut fingerprint = Fingerprint::default();
        World::from_config(&config).unwrap().run(Time::NEVER, &mut fingerprint);
        assert_eq!(fingerprint.to_string(), expected, "{balancer}");
    }
}
