fn key(task, now) {
    task.done / task.weight
}

fn quantum(task) { 0.2 }
