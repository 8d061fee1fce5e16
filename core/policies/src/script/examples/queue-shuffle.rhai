// Each task draws its key as it enters.
let drawn = #{};

fn enqueued(task, now) {
    drawn[`${task.id}`] = random();
}

fn dequeued(task, now) {
    drawn.remove(`${task.id}`);
}

fn key(task, now) {
    drawn[`${task.id}`]
}
