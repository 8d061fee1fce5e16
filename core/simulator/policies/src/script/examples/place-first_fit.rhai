// The node with the highest score gets the
// task; of equal ones, the first.
fn score(task, node) {
    0
}
