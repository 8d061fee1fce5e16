//! Tests of parsing a scenario's workload sources and batch jobs: short forms, limits and errors.

use switchyard_scenario::Scenario;

fn parse(keys: &str) -> Result<Scenario, String> {
    Scenario::parse(&format!("{{version: 1, until: 1m, nodes: [{{}}], {keys}}}"))
        .map_err(|error| error.to_string())
}

#[test]
fn a_plain_duration_is_a_fixed_distribution() {
    let short = parse("workload: [{think: 2, service: 0.5s, patience: 20s}]").unwrap();
    let long =
        parse("workload: [{think: {fixed: 2s}, service: {fixed: 500ms}, patience: {fixed: 20s}}]")
            .unwrap();
    assert_eq!(short, long);
}

#[test]
fn a_tier_that_nobody_calls_is_refused_with_advice() {
    let error =
        parse("workload: [{think: 1s, service: 1s}, {class: db, service: 1s}]").unwrap_err();
    assert!(
        error.contains(
            "workload.1: nothing sends work to \"db\": give it arrivals, or name it in the calls"
        ),
        "{error}"
    );
}

#[test]
fn error_injection_for_an_unknown_node_group_is_refused() {
    for keys in ["errors: {nodes: {db: 1}}", "script: [{at: 1s, set_errors: {nodes: {zone=a: 1}}}]"]
    {
        let error = parse(keys).unwrap_err();
        assert!(error.contains("there is no node"), "{error}");
    }
}

#[test]
fn each_of_2000_batch_jobs_may_have_its_own_task_class() {
    let with_stages = |stages: &str| {
        let jobs: Vec<_> = (0..2_000)
            .map(|index| {
                format!("{{name: j#, stages: [{stages}]}}").replace('#', &index.to_string())
            })
            .collect();
        parse(&format!("policies: {{binding: late}}, batch: {{jobs: [{}]}}", jobs.join(", ")))
    };
    assert_eq!(with_stages("{tasks: 1, service: 1s}").unwrap().classes().len(), 2_000);
    let error =
        with_stages("{name: map#, tasks: 1, service: 1s}, {name: reduce#, tasks: 1, service: 1s}")
            .unwrap_err();
    assert!(error.ends_with("batch.jobs: 4000 classes: expected at most 3000"), "{error}");
}
