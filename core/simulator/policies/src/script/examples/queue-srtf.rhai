// A task with less left to do takes over.
fn key(task, now) {
    task.remaining
}

fn preemptive() { true }
