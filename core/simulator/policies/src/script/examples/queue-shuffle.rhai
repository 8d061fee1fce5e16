// Each task draws its key as it enters.
let drawn = #{};

fn enqueued(task, now) {
    drawn[`${task.turn}`] = random();
}

fn dequeued(task, now) {
    drawn.remove(`${task.turn}`);
}

fn key(task, now) {
    drawn[`${task.turn}`]
}
