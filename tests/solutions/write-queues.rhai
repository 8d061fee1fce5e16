fn key(task, now) {
    task.arrival
}
