//! Worked examples of the autoscalers with placement rules, long tasks and lost nodes.

use crate::tiers::examples::assert_examples;

#[test]
fn pools_add_the_nodes_that_the_scheduler_can_use() {
    assert_examples(include_str!("autoscalers/containers.yaml"));
}

#[test]
fn pools_keep_the_nodes_that_tasks_need() {
    assert_examples(include_str!("autoscalers/tasks.yaml"));
}

#[test]
fn lost_replicas_have_no_metrics() {
    assert_examples(include_str!("autoscalers/lost_replicas.yaml"));
}
