// The node with the least left afterwards.
fn score(task, node) {
    let cpu = node.free_cpu - task.cpu;
    let memory = node.free_memory - task.memory;
    -share(cpu, node.cpu) - share(memory, node.memory)
}

// In whole thousandths, so that near ties are ties.
fn share(part, whole) {
    if whole == 0 { return 0; }
    round(part * 1000) * 1000 / round(whole * 1000)
}
