//! Tests that lists and indices which are updated step by step give the choices and explanations of
//! a scan of all candidates.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_trace::trace::Fingerprint;
use switchyard_world::world::World;

/// Two tiers that are large enough to be indexed, whose candidates fill up, fail and leave.
const SCENARIO: &str = "
version: 1
until: 3s
nodes: [{name: a, count: 10}, {name: b, count: 20}, {name: c, count: 10, weight: 2}]
services: [{name: api, replicas: 50, requests: {cpu: 0.01}, limits: {cpu: 1}, stop: 2s}]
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
    // These come from release 0.1.4, whose choices were compared with a scan of all candidates.
    let expected = [
        ("round_robin", "2f4051a0a796ee93"),
        ("random", "2c628c1ca3aa4c3e"),
        ("least_connections", "fca645a975f11fcc"),
        ("power_of_d_choices", "02f81a0ce63c1d3d"),
    ];
    for (balancer, expected) in expected {
        let scenario = Scenario::parse_with(SCENARIO, &[("policies.balance", balancer)]).unwrap();
        let mut fingerprint = Fingerprint::default();
        World::new(&scenario).unwrap().run(Time::NEVER, &mut fingerprint);
        assert_eq!(fingerprint.to_string(), expected, "{balancer}");
    }
}
