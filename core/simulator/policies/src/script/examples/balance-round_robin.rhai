// The nodes take turns.
let turn = -1;

fn pick(task, nodes) {
    turn += 1;
    nodes[turn % nodes.len()]
}
