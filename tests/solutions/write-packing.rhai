fn score(task, node) {
    task.cpu - node.free_cpu
}
