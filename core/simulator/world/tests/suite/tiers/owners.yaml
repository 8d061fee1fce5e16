# Pools, guards, admission rules and cache entries have the owner that they have in a real system.
# Two requests work for 10 ms side by side, and then each waits 100 ms for its query.
base:
  version: 1
  until: 20s
  nodes: [{name: web, cpu: 2}, {name: db, cpu: 8}]
  workload:
    - {class: web, nodes: [web], tasks: [{work: 10ms}, {work: 10ms}], key: k, calls: db}
    - {class: db, nodes: [db], service: 100ms}
    - {class: unused, nodes: [db], service: 1ms}
    - {class: spare, nodes: [db], service: 1ms}

examples:
  all calls to a tier share its pool:
    set: {workload.1.pool: 1, workload.0.calls: [db, db]}
    expect: {clients.latency.max: 0.41, layers.db.connections.capacity: 1}
  two endpoints share a pool, whichever endpoint they call:
    set: {workload.1.pool: 1, workload.2: {class: report, tier: db, service: 1s},
          workload.3: {class: search, tier: web, tasks: [{work: 1ms}], calls: report},
          workload.0.tasks: [{work: 10ms}]}
    expect: {layers.web.latency.max: 1.101}
  each calling replica has a pool:
    set: {workload.1.pool: 1, nodes.0.count: 2}
    expect: {clients.latency.max: 0.11, layers.db.connections.capacity: 2}
  a call with connections keeps a pool of its own:
    set: {workload.1.pool: 1, workload.0.calls: [{class: db, connections: 2}]}
    expect: {clients.latency.max: 0.11}

  each calling replica has a bulkhead:
    set: {workload.1.guard: {bulkhead: {calls: 1}}, nodes.0.count: 2, workload.0.tasks: [{work: 10ms}, {work: 10ms}, {work: 10ms}]}
    expect: {clients.answered: 2, layers.db.failures.concurrency_limit: 1}
  a new bulkhead does not count the calls of other replicas:
    set: {nodes.0.count: 2, workload.0.guard: [], workload.1.service: 5s, script: [{at: 1s, set_guard: {bulkhead: {calls: 2}}}],
          workload.0.tasks: [{work: 10ms}, {work: 10ms}, {arrival: 2s, work: 10ms}]}
    expect: {clients.answered: 3}
  each calling replica has a retry budget:
    set: {workload.1.guard: {envoy_budget: {minimum: 1}}, workload.1.retry: {fixed: {attempts: 2}},
          errors.rate: 1, nodes.0.count: 2}
    expect: {layers.db.attempts: 4}
  a replica that restarts has a closed breaker:
    set: {workload.1.guard: {consecutive_breaker: {failures: 1}}, errors.rate: 1,
          workload.0.tasks: [{work: 10ms}, {work: 10ms}, {arrival: 200ms, work: 10ms}, {arrival: 600ms, work: 10ms}],
          script: [{at: 400ms, crash: web}, {at: 500ms, restart: web}]}
    expect: {layers.db.failures.breaker_open: 1, layers.db.failures.error: 3}
  a replica that restarts has all its connections:
    set: {workload.1.pool: 1, workload.1.service: 10s, workload.0.calls: [{class: db, async: true}],
          workload.0.tasks: [{work: 10ms}, {arrival: 3s, work: 10ms}], script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {layers.db.answered: 2, layers.db.latency.max: 10}
  a replica that restarts has an empty bulkhead:
    set: {workload.1.guard: {bulkhead: {calls: 1}}, workload.1.service: 10s, workload.0.calls: [{class: db, async: true}],
          workload.0.tasks: [{work: 10ms}, {arrival: 3s, work: 10ms}], script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {layers.db.answered: 2}
  a replica that restarts has all its credits:
    set: {workload.1.guard: {backpressure: {credits: 1}}, workload.1.service: 10s, workload.0.on_crash: fail,
          workload.0.tasks: [{work: 10ms}, {arrival: 3s, work: 10ms}], script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {clients.latency.max: 10.01}
  a replica that restarts does not retry the calls of its predecessor:
    set: {workload.1.retry: {fixed: {attempts: 2, base: 5s}}, errors.rate: 1, workload.0.calls: [{class: db, async: true}],
          script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {layers.db.attempts: 2, layers.db.failures.cancelled: 2}
  a replica that restarts does not send the calls that its predecessor held back:
    set: {workload.1.guard: {bulkhead: {calls: 1, wait: 1m}}, workload.1.service: 5s, workload.0.calls: [{class: db, async: true}],
          script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {layers.db.attempts: 1, layers.db.failures.cancelled: 1}
  a container that has stopped does not retry its calls:
    set: {until: 100s, services: [{name: shop, replicas: 1}], errors.rate: 1, workload.1.retry: {fixed: {attempts: 2, base: 1m}},
          workload.0: {class: web, served_by: shop, tasks: [{work: 10ms}], calls: [{class: db, async: true}]},
          script: [{at: 10s, scale: {service: shop, replicas: 0}}]}
    expect: {layers.db.attempts: 1}
  a retry that the budget refuses does not wait for its backoff:
    set: {workload.1.guard: {grpc_budget: {tokens: 1}}, workload.1.retry: {fixed: {attempts: 2, base: 5s}},
          errors.rate: 1, workload.0.calls: [{class: db, optional: true}]}
    expect: {clients.latency.max: 0.11, layers.db.failures.budget_spent: 2}
  a retry that backs off counts against Envoy's budget:
    set: {workload.1.guard: {envoy_budget: {minimum: 1}}, workload.1.retry: {fixed: {attempts: 2, base: 5s}},
          errors.rate: 1, workload.0.tasks: [{work: 10ms}, {arrival: 1s, work: 10ms}]}
    expect: {layers.db.attempts: 3, layers.db.failures.budget_spent: 1}

  tiers at one depth have separate rate limits, even on the same nodes:
    set: {workload.2: {class: auth, nodes: [db], service: 1ms}, workload.0.calls: [auth, db],
          policies.admit: {token_bucket: {rate: 1, burst: 2}}}
    expect: {clients.answered: 2}
  the classes of clients share the rate limit of their nodes:
    set: {workload.2: {class: other, nodes: [web], tasks: [{work: 1ms}]}, policies.admit: {token_bucket: {rate: 1, burst: 2}}}
    expect: {clients.failed: 1}
  a call has its caller's priority:
    set: {nodes.1.cpu: 1, workload.1.queue: priority, workload.0.priority: 3,
          workload.2: {class: pay, nodes: [web], priority: 1, tasks: [{arrival: 50ms, work: 10ms}], calls: db}}
    expect: {layers.pay.latency.max: 0.16}
  a class keeps a priority of its own:
    set: {nodes.1.cpu: 1, workload.1.queue: priority, workload.0.priority: 3, workload.1.priority: 0,
          workload.2: {class: pay, nodes: [web], priority: 1, tasks: [{arrival: 50ms, work: 10ms}], calls: db}}
    expect: {layers.pay.latency.max: 0.26}

  a miss of the second cache does not fill the first:
    set: {workload.2: &local {class: local, nodes: [web], service: 1ms, cache: {capacity: 1}},
          workload.3: &remote {class: remote, nodes: [db], service: 1ms, cache: {capacity: 1}},
          workload.0.calls: &chain [local, {class: remote, on_miss: local}, {class: db, on_miss: remote}],
          workload.0.tasks: &apart [{work: 10ms}, {arrival: 1s, work: 10ms}],
          workload.1.timeout: 50ms}
    expect: {clients.answered: 0}
  a value fills every cache that missed:
    set: {workload.2: *local, workload.3: *remote, workload.0.calls: *chain, workload.0.tasks: *apart}
    expect: {layers.local.cache.hits: 1, layers.remote.requests: 1}
  a read-through cache passes on the miss of a further cache:
    set: {workload.2: {class: local, nodes: [web], service: 1ms, cache: {capacity: 1}, calls: remote}, workload.3: *remote,
          workload.0.calls: [local, {class: db, on_miss: local}], workload.0.tasks: *apart}
    expect: {layers.db.requests: 1, layers.local.cache.hits: 1}
  an asynchronous call fills the cache:
    set: {workload.2: *local, workload.0.calls: [local, {class: db, on_miss: local, async: true}], workload.0.tasks: *apart}
    expect: {layers.local.cache.hits: 1}

  calls do not use up the limit of a closed loop:
    set: {workload.1.think: 1s, workload.1.limit: 3}
    expect: {layers.db.requests: 5}
  calls take no turns from the clients of a class:
    set: {workload.0.tasks: [{arrival: 2500ms, work: 10ms}],
          workload.1: {class: db, nodes: [db], service: 5s, arrivals: {deterministic: {every: 1s}}, start: 1s, limit: 2,
                       clients: 2, guard: {bulkhead: {calls: 1}}}}
    expect: {layers.db.answered: 3}
  the retry of a submitted request has the work that was submitted:
    set: {workload.1.timeout: 1s, workload.1.retry: {fixed: {attempts: 2}}, script: [{at: 5s, submit: {class: db, work: 3s}}]}
    expect: {layers.db.failures.timeout: 1}
  a tier on all nodes does not shed for the backlog of another tier:
    set: {workload.0: {class: web, arrivals: {deterministic: {every: 100ms}}, limit: 50, service: 1ms,
                       admit: {queue_length: {limit: 5}}, calls: [{class: db, async: true}]},
          workload.1: {class: db, nodes: [db], binding: late, threads: 1, service: 1s}}
    expect: {clients.answered: 50}

  the work on a call that is lost in a crash is wasted:
    set: {workload.0.tasks: [{work: 1s}, {arrival: 10s, work: 1s}], workload.1.service: 2s,
          script: [{at: 2s, crash: db}, {at: 5s, restart: db}]}
    expect: {clients.wasted: 0.4}
  the work on a request that is lost in a crash is wasted:
    set: {workload.0.tasks: [{work: 3s}], workload.1.service: 1s, script: [{at: 1s, crash: web}, {at: 2s, restart: web}]}
    expect: {clients.wasted: 0.2}
