// The less busy of 2 random nodes.
fn pick(task, nodes) {
    let a = nodes[random(nodes.len())];
    let b = nodes[random(nodes.len())];
    if b.active < a.active { b } else { a }
}
