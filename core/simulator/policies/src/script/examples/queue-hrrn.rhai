// Waiting raises a short task's ratio fastest.
fn key(task, now) {
    let waited = now - task.arrival - task.done;
    -(waited + task.work) / max(task.work, 1e-9)
}
