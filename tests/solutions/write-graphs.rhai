fn key(task, now) {
    -task.work
}
