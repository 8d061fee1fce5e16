// Tasks take turns, one quantum each.
const slice = param(1.0, 0.1, 10.0);

fn key(task, now) {
    task.turn
}

fn quantum(task) { slice }
