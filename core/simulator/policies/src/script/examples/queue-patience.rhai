// Shortest first, but no task starves.
const patience = param(10, 0, 60);

fn key(task, now) {
    let waited = now - task.arrival;
    if waited > patience {
        return -waited;
    }
    task.work
}
