# Calls on the network and under faults. Undisturbed, the request works for 10 ms and then waits
# 100 ms for its query.
base:
  version: 1
  until: 10s
  nodes: [{name: web}, {name: db}]
  workload:
    - {class: web, nodes: [web], timeout: 5s, tasks: [{work: 10ms}], calls: db}
    - {class: db, nodes: [db], timeout: 1s, service: 100ms}

examples:
  a call counts as a task, and as a part of its caller's turnaround:
    expect: {tally.completed: 2, classes.db.turnaround.mean: 0.1, classes.web.turnaround.mean: 0.11,
             layers.db.latency.mean: 0.1, layers.web.latency.mean: 0.11, clients.requests: 1}
  a call pays the latency once in each direction:
    set: {network.latency: 3ms, workload.0.calls: [db, db]}
    expect: {layers.db.latency.mean: 0.106, layers.db.calls.sent: 2, layers.db.calls.received: 2}
  calls within a region do not pass the gateway's region:
    set: {network: {region: eu, regions: {eu: {us: 30ms}}}, workload.0.region: eu,
          nodes.0.region: us, nodes.1.region: us, workload.0.calls: [db, db]}
    expect: {clients.latency.mean: 0.27, layers.db.latency.mean: 0.1}
  a call to another region pays the distance from its caller:
    set: {network: {region: us, regions: {eu: {us: 30ms}}}, workload.0.region: us,
          nodes.0.region: eu, nodes.1.region: us}
    expect: {clients.latency.mean: 0.23, layers.db.latency.mean: 0.16}
  a gateway without a region is no shortcut between regions:
    set: {network.regions: {eu: {us: 30ms}}, workload.0.region: eu, nodes.0.region: us, nodes.1.region: us}
    expect: {clients.latency.mean: 0.17}

  a partition between the tiers fails the call:
    set: {script: [{at: 0s, partition: [[web], [db]]}]}
    expect: {failures.downstream: 1, layers.db.calls.received: 0}
  an isolated callee receives nothing:
    set: {script: [{at: 5ms, isolate: db}]}
    expect: {failures.downstream: 1, layers.db.calls.received: 0}
  a cut towards the callee stops the call:
    set: {script: [{at: 0s, cut: {from: web, to: db}}]}
    expect: {failures.downstream: 1, workers.db.finished: 0}
  a cut towards the caller stops only the answer:
    set: {script: [{at: 50ms, cut: {from: db, to: web}}]}
    expect: {layers.db.failures.timeout: 1, workers.db.finished: 1}
  a link that loses everything fails the call:
    set: {script: [{at: 0s, impair: {from: web, to: db, loss: 1}}]}
    expect: {failures.downstream: 1}
  a duplicated call runs once:
    set: {script: [{at: 0s, impair: {from: web, to: db, duplicate: 1}}]}
    expect: {clients.latency.mean: 0.11, workers.db.finished: 1, layers.db.calls.received: 1}
  calls succeed again after a partition has healed:
    set: {workload.0.tasks: [{work: 10ms}, {arrival: 4s, work: 10ms}],
          script: [{at: 0s, partition: [[web], [db]]}, {at: 2s, heal: all}]}
    expect: {clients.failed: 1, clients.answered: 1, clients.latency.mean: 0.11}
  a callee needs no link to the control plane:
    set: {script: [{at: 0s, partition: [[control, gateway], [db]]}]}
    expect: {clients.latency.mean: 0.11}
  calls need no gateway:
    set: {script: [{at: 5ms, isolate: gateway}]}
    expect: {layers.db.answered: 1}
  calls need no leader:
    set: {control: raft, workload.0.tasks: [{arrival: 1s, work: 1s}], workload.0.calls: [db, db, db],
          script: [{at: 1.5s, crash: n1}, {at: 1.5s, crash: n2}, {at: 1.5s, crash: n3}]}
    expect: {layers.db.answered: 3, layers.db.latency.mean: 0.102}

  a crashed caller makes no further call:
    set: {workload.0.calls: [db, db], script: [{at: 50ms, crash: web}]}
    expect: {layers.db.requests: 1, clients.answered: 0}
  a crashed caller does not retry its call:
    set: {workload.1.timeout: 80ms, workload.1.retry: fixed, script: [{at: 50ms, crash: web}]}
    expect: {layers.db.attempts: 1}
  a request that is run again makes all its calls again:
    set: {workload.0.calls: [db, db], script: [{at: 150ms, crash: web}, {at: 1s, restart: web}]}
    expect: {layers.db.requests: 4, clients.latency.mean: 1.21}
  on_crash fails the waiting, the working and the queued request:
    set: {workload.0.on_crash: fail, workload.0.tasks: [{work: 10ms}, {work: 1s}, {work: 1s}],
          script: [{at: 50ms, crash: web}, {at: 1s, restart: web}]}
    expect: {failures.error: 3, layers.db.requests: 1, workers.web.finished: 0}
  a call is not run again after its callee has crashed:
    set: {script: [{at: 50ms, crash: db}, {at: 60ms, restart: db}]}
    expect: {failures.downstream: 1, workers.db.finished: 0}
  a paused caller makes its next call when it resumes:
    set: {workload.0.calls: [db, db], script: [{at: 50ms, pause: web}, {at: 500ms, resume: web}]}
    expect: {clients.latency.mean: 0.6}
  a paused caller does not retry:
    set: {workload.1.timeout: 80ms, workload.1.retry: fixed, script: [{at: 50ms, pause: web}]}
    expect: {layers.db.calls.sent: 1}
  a paused callee answers when it has resumed:
    set: {script: [{at: 5ms, pause: db}, {at: 500ms, resume: db}]}
    expect: {clients.latency.mean: 0.6}

  a crashed replica keeps its share of the calls:
    set:
      nodes.1.count: 2
      workload.0: &six {class: web, nodes: [web], arrivals: {deterministic: {every: 1s}}, limit: 6, service: 10ms, key: k, calls: db}
      script: [{at: 0s, crash: db1}]
    expect: {clients.answered: 3, clients.failed: 3}
  a detector removes a crashed replica:
    set: {nodes.1.count: 2, workload.0: *six, script: [{at: 0s, crash: db1}], policies.detect: {heartbeat: 100ms, timeout: 2.5s}}
    expect: {clients.answered: 5, clients.failed: 1}
  an ejection removes a crashed replica:
    set: {nodes.1.count: 2, workload.0: *six, script: [{at: 0s, crash: db1}], policies.heal: {consecutive_errors: {errors: 2, max_percent: 50}}}
    expect: {clients.answered: 4, clients.failed: 2}
  a node that joins later gets its share of the calls:
    set: {nodes.1.labels: {tier: db}, workload.0: *six, workload.1.nodes: [tier=db],
          script: [{at: 2.5s, add_node: {name: extra, labels: {tier: db}}}]}
    expect: {workers.db.finished: 4, clients.answered: 6}
  a node that joins later gets its share of the outermost requests:
    set: {nodes.0.labels: {tier: web}, workload.0: *six, workload.0.nodes: [tier=web],
          script: [{at: 2.5s, add_node: {name: extra, labels: {tier: web}}}]}
    expect: {workers.web.finished: 4, clients.answered: 6}
  # The key hashes to db1.
  a hashing balancer sends a retry to the replica that failed:
    set: {nodes.1.count: 2, workload.0: *six, errors.nodes: {db1: 1}, workload.1.balance: modulo_hash,
          workload.1.retry: {fixed: {attempts: 2}}}
    expect: {clients.failed: 6, layers.db.attempts: 12, layers.db.error_rate: 1}
  avoid_failed sends a retry to another replica:
    set: {nodes.1.count: 2, workload.0: *six, errors.nodes: {db1: 1}, workload.1.balance: modulo_hash,
          workload.1.retry: {fixed: {attempts: 2}}, workload.1.avoid_failed: true}
    expect: {clients.answered: 6, layers.db.attempts: 12, layers.db.error_rate: 0}
  avoid_failed still retries on the only replica:
    set: {errors.rate: 1, workload.1.retry: {fixed: {attempts: 2}}, workload.1.avoid_failed: true}
    expect: {layers.db.calls.received: 2}

  a request goes on after its optional calls fail, and is degraded once:
    set: {errors.rate: 1, workload.0.calls: [{class: db, optional: true}, {class: db, optional: true}]}
    expect: {clients.latency.mean: 0.21, layers.db.failed: 2, clients.degraded: 1, layers.web.degraded: 1}
  an optional call that succeeds degrades nothing:
    set: {workload.0.calls: [{class: db, optional: true}]}
    expect: {clients.answered: 1, clients.degraded: 0}
  the failure of an asynchronous call does not reach the caller:
    set: {errors.rate: 1, workload.0.calls: [{class: db, async: true}]}
    expect: {clients.latency.mean: 0.01, layers.db.failed: 1, clients.degraded: 0, clients.failed: 0}
  the call after an asynchronous one begins at once:
    set: {nodes.1.cpu: 2, workload.0.calls: [{class: db, async: true}, db]}
    expect: {clients.latency.mean: 0.11, layers.db.answered: 2}
  an asynchronous call outlives its caller's replica:
    set: {workload.0.calls: [{class: db, async: true}], script: [{at: 50ms, crash: web}]}
    expect: {clients.answered: 1, workers.db.finished: 1}
