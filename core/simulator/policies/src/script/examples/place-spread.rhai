// The node with the most processors left.
fn score(task, node) {
    node.free_cpu - task.cpu
}
