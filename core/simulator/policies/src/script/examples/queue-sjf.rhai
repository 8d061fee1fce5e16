// The shortest task runs next, to its end.
fn key(task, now) {
    task.work
}
