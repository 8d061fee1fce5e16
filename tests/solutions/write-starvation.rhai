fn key(task, now) {
    task.priority - (now - task.arrival)
}
