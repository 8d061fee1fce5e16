//! Tests of the model of a run.

use switchyard_scenario::Scenario;
use switchyard_scenario::model::{Model, PolicyKey};

const SCENARIO: &str = "{version: 1, until: 9s, nodes: [{}], workload: [
  {class: web, arrivals: {table: [{at: 0s, rate: 2}]}, service: {samples: [1s, 3s]},
   calls: [read, write], admit: token_bucket, timeout: 1s},
  {class: web, think: 1s, service: 1s},
  {class: read, service: 1s, balance: random},
  {class: write, tier: read, service: 1s, queue: lifo, balance: random}]}";

#[test]
fn a_policy_has_the_path_that_sets_it() {
    let scenario = Scenario::parse(SCENARIO).unwrap();
    let model = Model::new(&scenario);
    assert_eq!(model.queue().path(), "policies.queue");
    assert_eq!(model.source(1).admit().path(), "workload.0.admit");
    assert_eq!(model.source(1).timeout().path(), "workload.0.timeout");
    assert_eq!(model.source(2).timeout().path(), "policies.client.timeout");
    assert_eq!(model.source(2).queue().path(), "workload.3.queue");
    assert_eq!(model.source(2).queue().value.key(), "lifo");
    assert_eq!(
        model.source(3).policy_paths(PolicyKey::Balance),
        ["workload.2.balance", "workload.3.balance"]
    );
}
