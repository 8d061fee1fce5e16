// The task with the smallest key runs next.
fn key(task, now) {
    task.turn
}
