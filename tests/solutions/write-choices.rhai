fn pick(task, nodes) {
    let a = nodes[random(nodes.len())];
    let b = nodes[random(nodes.len())];
    while nodes.len() > 1 && b.id == a.id {
        b = nodes[random(nodes.len())];
    }
    if b.active < a.active { b } else { a }
}
