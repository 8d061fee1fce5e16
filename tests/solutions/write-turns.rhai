fn key(task, now) {
    task.turn
}

fn quantum(task) { 1.0 }
