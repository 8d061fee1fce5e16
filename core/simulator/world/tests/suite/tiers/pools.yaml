# A thread pool on one core, beside other tiers and under faults. Undisturbed, 2 requests work until
# 2 s and are answered at 4 s. The third works from then until 5 s, and is answered at 7 s.
base:
  version: 1
  until: 20s
  nodes: [{name: app, cpu: 1, memory: 4}, {name: db, cpu: 100}]
  workload:
    - {class: web, nodes: [app], threads: 2, calls: db, tasks: [{work: 1s}, {work: 1s}, {work: 1s}]}
    - {class: db, nodes: [db], service: 2s}

examples:
  the meters tell working from waiting:
    set: {until: 5s}
    expect: {layers.web.cpu.mean_busy: 0.6, layers.web.threads.mean_busy: 1.8, layers.db.cpu.mean_busy: 0.8}
  a slow node is busy for longer:
    set: {until: 4s, script: [{at: 1s, slow: {node: app, factor: 0.5}}]}
    expect: {layers.web.cpu.mean_busy: 0.75}
  a pause delays working threads:
    set: {script: [{at: 1s, pause: app}, {at: 2s, resume: app}]}
    expect: {clients.latency.mean: 6}
  a pause keeps the threads whose calls are answered:
    set: {script: [{at: 3s, pause: app}, {at: 6s, resume: app}]}
    expect: {clients.latency.mean: 7}
  a crash frees the threads and keeps the meters:
    set: {until: 4s, script: [{at: 3s, crash: app}]}
    expect: {layers.web.threads.busy: 0, layers.web.threads.mean_busy: 1.5, layers.web.cpu.mean_busy: 0.5}
  a discipline with time slices takes no thread away:
    set: {script: [{at: 1s, set_queue: round_robin}]}
    expect: {clients.latency.mean: 5}
  a discipline that plans ahead sees threads as its cores:
    set: {workload.0.queue: easy}
    expect: {clients.latency.mean: 5}
  # The requests of 4, 1 and 3 s end at 4, 5 and 8 s.
  a tier keeps its own discipline, which preempts no thread:
    set:
      script: [{at: 3s, set_queue: lpt}]
      workload:
        - {nodes: [app], threads: 1, queue: srtf, tasks: [{work: 4s}, {arrival: 500ms, work: 3s}, {arrival: 1500ms, work: 1s}]}
    expect: {clients.latency.mean: 5}
  a request keeps its thread during I/O:
    set:
      workload: [{nodes: [app], threads: 1, io: {every: 1s, length: 3s}, tasks: [{work: 2s}, {work: 2s}]}]
    expect: {clients.latency.mean: 7.5}
  the threads of two tiers and a class without threads share the core equally:
    set:
      workload:
        - {class: a, nodes: [app], threads: 5, tasks: [{work: 1s}, {work: 1s}]}
        - {class: b, nodes: [app], threads: 5, tasks: [{work: 1s}]}
        - {class: c, nodes: [app], tasks: [{work: 1s}, {work: 1s}]}
    expect: {layers.a.latency.mean: 4, layers.b.latency.mean: 4, layers.c.latency.mean: 4.5}
  two tiers share the node's memory:
    set:
      workload:
        - {class: a, nodes: [app], threads: 5, memory: 3, tasks: [{work: 1s}]}
        - {class: b, nodes: [app], threads: 5, memory: 3, tasks: [{work: 1s}]}
    expect: {clients.latency.mean: 1.5}
  processor sharing frees the core that a deadlocked caller holds:
    set:
      script: [{at: 5s, set_queue: processor_sharing}]
      workload:
        - {class: web, nodes: [app], holds_worker: true, calls: db, tasks: [{work: 1s}]}
        - {class: db, nodes: [app], service: 2s}
    expect: {clients.latency.mean: 7}
