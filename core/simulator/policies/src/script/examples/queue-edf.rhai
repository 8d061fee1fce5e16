// The most urgent task runs, at every moment.
fn key(task, now) {
    task.deadline
}

fn preemptive() { true }
