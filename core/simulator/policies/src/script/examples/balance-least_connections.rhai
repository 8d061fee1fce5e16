// Fewest tasks per weight. Nodes that tie
// take turns by weight, as in nginx.
let credits = #{};

fn load(node) { node.active / node.weight }

fn pick(task, nodes) {
    let tied = [];
    for node in nodes {
        if tied.is_empty() || load(node) < load(tied[0]) {
            tied = [node];
        } else if load(node) == load(tied[0]) {
            tied.push(node);
        }
    }
    let best = tied[0];
    let total = 0;
    for node in tied {
        credits[node.name] = (credits.get(node.name) ?? 0) + node.weight;
        total += node.weight;
        if credits[node.name] > credits[best.name] { best = node; }
    }
    credits[best.name] -= total;
    best
}
