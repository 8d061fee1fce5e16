//! The resources that a task or a container needs if the scenario leaves some of them out.

use switchyard_base::clock::Time;
use switchyard_scenario::Scenario;
use switchyard_support::Edited as _;
use switchyard_world::view::View;
use switchyard_world::world::World;

fn run(text: &str) -> View {
    let mut world = World::new(&Scenario::parse(text).unwrap()).unwrap();
    world.run(Time::NEVER, &mut ());
    world.view()
}

#[test]
fn each_extended_request_defaults_to_its_own_limit() {
    for (requests, ready) in [("{}", 2), ("{nic: 1}", 2), ("{nic: 8}", 1), ("{nic: 1, gpu: 1}", 4)]
    {
        let view = run(&format!(
            "{{version: 1, until: 60s, nodes: [{{extended: {{gpu: 4, nic: 8}}}}],
              services: [{{name: train, replicas: 5, requests: {{extended: {requests}}},
                           limits: {{extended: {{gpu: 2}}}}}}]}}"
        ));
        assert_eq!(view.container_tally.ready, ready, "{requests}");
    }
}

#[test]
fn a_submitted_task_has_the_demand_of_its_class() {
    let text = "version: 1
nodes: [{cpu: 0.5}]
workload: [{class: small, cpu: 0.25, tasks: [{work: 1s}]}]
script: [{at: 1s, submit: {class: small, count: 2, work: 1s}}]";
    assert_eq!(run(text).tally.completed, 3);

    let error = Scenario::parse(&text.edited("count: 2", "cpu: 0.75")).unwrap_err();
    assert!(error.to_string().contains("no node can ever hold 0.75"), "{error}");
}
