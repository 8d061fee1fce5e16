# Lists of replicas and shared queues. At 2 s, a request sends 4 messages of 1 s to 2 consumers.
base:
  version: 1
  until: 20s
  nodes: [{name: web}, {name: db, count: 2, labels: {tier: db}}]
  workload:
    - class: web
      nodes: [web]
      tasks: [{arrival: 1s, work: 1s}]
      calls: [{class: db, async: true}, {class: db, async: true}, {class: db, async: true}, {class: db, async: true}]
    - {class: db, nodes: [tier=db], binding: late, service: 1s}

examples:
  a crashed consumer takes nothing, although nobody has detected the crash:
    set: {script: [{at: 1s, crash: db1}]}
    expect: {layers.db.latency.mean: 2.5, layers.db.calls.sent: 4}
  messages wait until a consumer resumes:
    set: {script: [{at: 1s, crash: db1}, {at: 1s, pause: db2}, {at: 5s, resume: db2}]}
    expect: {layers.db.latency.mean: 5.5}
  a shared queue needs no leader:
    set: {control.raft.nodes: 3, network.latency: 0s, script: [{at: 1.5s, crash: n1}, {at: 1.5s, crash: n2}, {at: 1.5s, crash: n3}]}
    expect: {layers.db.latency.mean: 1.5, layers.db.answered: 4}
  callers keep their loads through a change of leader:
    set: {control.raft.nodes: 3, workload.1.binding: early, workload.1.queue_limit: 1, workload.1.service: 8s,
          workload.0.tasks: [{arrival: 1s, work: 1s}, {arrival: 6s, work: 1s}], script: [{at: 3s, crash: leader}]}
    expect: {layers.db.answered: 4, layers.db.failed: 4}
  a new leader does not queue a waiting request twice:
    set: {control.raft.nodes: 3, workload.0.binding: late, script: [{at: 1.5s, crash: leader}],
          workload.0.tasks: [{arrival: 1s, work: 3s}, {arrival: 1s, work: 1s}]}
    expect: {layers.web.answered: 2, layers.db.requests: 8}
  a limit of 0 refuses what no consumer can take at once:
    set: {workload.1.queue_limit: 0}
    expect: {layers.db.answered: 2, layers.db.failed: 2}
  a withdrawn request leaves room in the queue:
    set: {workload.0.binding: late, workload.0.queue_limit: 1, workload.0.patience: {fixed: 1s},
          workload.0.tasks: [{work: 3s}, {arrival: 1s, work: 1s}, {arrival: 2.5s, work: 1s}]}
    expect: {layers.web.answered: 2}
  # The first two messages end after 1.5 s, and the others after 2 s.
  messages take turns in slices:
    set: {workload.1.queue: {round_robin: {quantum: 500ms}}}
    expect: {layers.db.latency.mean: 1.75}
  a short request preempts a long one:
    set: {workload.0.binding: late, workload.0.queue: srtf, workload.0.tasks: [{work: 4s}, {arrival: 1s, work: 1s}]}
    expect: {layers.web.latency.mean: 3, tally.preempted: 1}
  set_queue reorders a shared queue:
    set: {workload.0.binding: late, workload.0.tasks: [{work: 2s}, {work: 4s}, {work: 1s}], script: [{at: 1s, set_queue: sjf}]}
    expect: {layers.web.latency.mean: 4}
  set_balance applies to calls under replication:
    set: {control.raft.nodes: 3, network.latency: 0s, workload.0.key: k, workload.1.binding: early,
          script: [{at: 1s, set_balance: ring_hash}]}
    expect: {layers.db.latency.mean: 2.5}
  set_balance leaves a tier's own balancer:
    set: {workload.0.key: k, workload.1.binding: early, workload.1.balance: round_robin, script: [{at: 1s, set_balance: ring_hash}]}
    expect: {layers.db.latency.mean: 1.5}
  # Both tiers begin with the same nodes. The messages end after 1, 1, 1 and 2 s.
  a new node joins the tier that selects it:
    set: {workload.0.nodes: [db], workload.1.binding: early, script: [{at: 0s, add_node: {name: extra, labels: {tier: db}}}]}
    expect: {layers.db.latency.mean: 1.25}
  a new node does not join another tier with the same nodes:
    set: {workload.0.nodes: [tier=db], workload.1.nodes: [db], workload.1.binding: early,
          script: [{at: 0s, add_node: {name: extra, labels: {tier: db}}}]}
    expect: {layers.db.latency.mean: 1.5}
  messages that are taken at once do not count towards the limit:
    set: {workload.1.queue_limit: 1}
    expect: {layers.db.answered: 3, layers.db.failed: 1}
  a call is not part of the backlog that it finds:
    set: {workload.0.calls: db, workload.1: {class: db, service: 1s, admit: {queue_length: {limit: 1}}}}
    expect: {layers.db.answered: 1}
  a thread takes nothing on a node whose CPU a container has reserved:
    set: {workload.1.threads: 1, services: [{name: hog, requests: {cpu: 1}, placed_on: [db1]}]}
    expect: {layers.db.latency.mean: 2.5}
