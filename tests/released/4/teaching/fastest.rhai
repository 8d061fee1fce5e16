fn pick(task, nodes) { if nodes[0].speed > nodes[1].speed { nodes[0] } else { nodes[1] } }
