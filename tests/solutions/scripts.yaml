# For each code exercise, more right scripts than the one in its own file, and wrong ones besides its start.
write-queues:
  # Ties go to the earlier arrival, so a constant key is first come, first served.
  right: ["fn key(task, now) { task.id }", "fn key(task, now) { task.arrival - now }", "fn key(task, now) { 0 }"]
  wrong:
    - fn key(task, now) { task.work }
    - fn key(task, now) { -task.work }
    - fn key(task, now) { now - task.arrival }
    - fn key(task, now) { task.id % 2 }
write-shortest:
  right:
    - fn preemptive() { true } fn key(task, now) { task.work - task.done }
    - fn preemptive() { true } fn key(task, now) { [task.remaining, task.arrival] }
  wrong:
    - fn key(task, now) { 0 }
    - fn key(task, now) { now }
    - fn key(task, now) { task.work }
    - fn preemptive() { true } fn key(task, now) { task.work }
    - fn preemptive() { true } fn key(task, now) { -task.remaining }
write-starvation:
  right:
    - fn key(task, now) { task.priority + task.arrival }
    - fn key(task, now) { task.priority - (now - task.arrival) / 2 }
  wrong:
    - fn key(task, now) { 0 }
    - fn key(task, now) { task.priority - now }
    - fn key(task, now) { task.priority + (now - task.arrival) }
    - fn key(task, now) { -task.priority }
write-turns:
  right:
    - fn key(task, now) { task.turn } fn quantum(task) { 0.8 }
    - fn key(task, now) { task.done } fn quantum(task) { 1.1 }
    - fn key(task, now) { task.done } fn quantum(task) { 1 } fn preemptive() { true }
    - fn key(task, now) { task.turn } fn quantum(task) { min(task.remaining, 1.0) }
  wrong:
    # These start every task soon, and then let it wait.
    - fn key(task, now) { -task.arrival } fn preemptive() { true }
    - fn key(task, now) { task.turn } fn quantum(task) { if task.done == 0 { 0.01 } }
    - fn key(task, now) { task.turn } fn quantum(task) { 1 + task.done }
    - fn key(task, now) { if task.done == 0 { 0 } else { task.remaining } } fn quantum(task) { 1 }
    # These start some task late, or switch too often.
    - fn key(task, now) { 0 }
    - fn key(task, now) { now } fn quantum(task) { 1 }
    - fn key(task, now) { task.arrival } fn quantum(task) { 1 }
    - fn key(task, now) { task.turn } fn quantum(task) { 0.1 }
    - fn key(task, now) { task.turn } fn quantum(task) { 2 }
write-shares:
  right:
    - fn key(task, now) { (task.work - task.remaining) / task.weight } fn quantum(task) { 0.1 }
    - fn key(task, now) { 1000 / task.weight * task.done } fn quantum(task) { 0.15 }
  wrong:
    - fn key(task, now) { 0 } fn quantum(task) { 0.2 }
    - fn key(task, now) { now } fn quantum(task) { 0.2 }
    - fn key(task, now) { -task.weight } fn quantum(task) { 0.2 }
    - fn key(task, now) { task.done * task.weight } fn quantum(task) { 0.2 }
    - fn key(task, now) { task.done / task.weight }
write-choices:
  right:
    - fn pick(task, nodes) { let to = nodes[0]; for n in nodes { if n.active < to.active { to = n; } } to }
    - fn pick(task, nodes) { let a = nodes[random(nodes.len())]; let b = nodes[random(nodes.len())]; if b.active < a.active { b } else { a } }
  wrong:
    - fn pick(task, nodes) { nodes[0] }
    - fn pick(task, nodes) { nodes[to_int(task.arrival * 3) % nodes.len()] }
    - fn pick(task, nodes) { nodes[task.id % nodes.len()] }
    - fn pick(task, nodes) { nodes[[0, 1, 3, 4, 5][task.id % 5]] }
    - fn pick(task, nodes) { let a = nodes[random(nodes.len())]; let b = nodes[random(nodes.len())]; if b.active > a.active { b } else { a } }
write-packing:
  right:
    - fn score(task, node) { -node.free_cpu }
    - fn score(task, node) { 1 / (1 + node.free_cpu - task.cpu) }
  wrong:
    - fn score(task, node) { 0 }
    - fn score(task, node) { node.id }
    - fn score(task, node) { task.arrival }
    - fn score(task, node) { random() }
    - fn score(task, node) { if node.free_cpu == node.cpu { -node.cpu } }
write-graphs:
  right: ["fn key(task, now) { 1 / task.work }", "fn key(task, now) { 100 - task.remaining }"]
  wrong:
    - fn key(task, now) { 0 }
    - fn key(task, now) { now }
    - fn key(task, now) { task.work }
    - fn key(task, now) { -task.arrival }
write-autoscaling:
  right:
    - let mean = 5.0; fn replicas(metrics) { mean += (metrics.busy - mean) / 2; 1.5 * mean + 1 }
    - fn replicas(metrics) { 1.4 * metrics.busy + 2 }
    - fn replicas(metrics) { metrics.busy / 0.6 }
    - fn replicas(metrics) { metrics.busy / 0.7 }
    - fn replicas(metrics) { metrics.ready * metrics.value / metrics.target }
    - fn replicas(metrics) { metrics.replicas * metrics.value / metrics.target }
  wrong:
    - fn replicas(metrics) { metrics.busy + 1 }
    - fn replicas(metrics) { 3 * metrics.busy }
    - fn replicas(metrics) { 8 }
    - fn replicas(metrics) { 11 }
    - fn replicas(metrics) { 16 }
    - fn replicas(metrics) { if metrics.now < 330 { 16 } else { 1 } }
    - fn replicas(metrics) { if metrics.now < 240 { 10 } else { 5 } }
    - fn replicas(metrics) { metrics.busy }
write-retries:
  right:
    - fn delay(attempt) { 0.1 * random() * pow(2, attempt) }
    - fn delay(attempt) { if attempt < 12 { pow(2, attempt) * random() } }
  wrong:
    - fn delay(attempt) { 5 }
    - fn delay(attempt) { random() * 2 }
    - fn delay(attempt) { random() * 12 }
    - fn delay(attempt) { 0.5 * pow(2, attempt) }
    - fn delay(attempt) { if attempt < 5 { random() * pow(2, attempt) } }
