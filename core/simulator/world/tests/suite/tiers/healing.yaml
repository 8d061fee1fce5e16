# Self-healing in tiers. Ten requests a second each make one query.
base:
  version: 1
  until: 20s
  nodes: [{name: web, count: 8}, {name: db, count: 2}]
  workload:
    - {class: web, nodes: [web], arrivals: {deterministic: {every: 100ms}}, service: 1ms, calls: db}
    - {class: db, nodes: [db], service: 5ms}

examples:
  a deleted container does not count towards the limit:
    set: {nodes: [{name: h, count: 2, cpu: 4}], services: [{name: s, replicas: 2, limits: {cpu: 1}}], until: 40s,
          workload: [{class: r, served_by: s, arrivals: {poisson: {rate: 10}}, service: 5ms, timeout: 1s}],
          policies.heal: {consecutive_errors: {max_percent: 50}},
          script: [{at: 5s, set_errors: {nodes: {h1: 1}}}, {at: 10s, update: {service: s, image: v2}}]}
    expect: {healing.ejections: [2, 2], clients.failed: [10, 10]}
  a drained message gets a new visibility timeout:
    set: {until: 40s, workload.0.limit: 50, workload.0.calls: [{class: db, async: true}], policies.heal: drain,
          workload.1: {class: db, nodes: [db], service: 500ms, threads: 1, binding: late, timeout: 600ms},
          script: [{at: 3s, warn: {node: db1, for: 5s}}]}
    expect: {layers.db.answered: [50, 50], layers.db.attempts: [50, 50]}
  the limit on ejections is a share of the tier:
    set: {policies.heal: {consecutive_errors: {errors: 20, max_percent: 50}}, until: 8s, errors: {nodes: {db: 1}}}
    expect: {healing.ejections: [1, 1], failures.ejected: [0, 0]}
  a tier with more errors than another has no outliers:
    set: {policies.heal: {success_rate: {volume: 5, deviations: 1.5, max_percent: 100}}, errors: {nodes: {db: 1}},
          workload.0.calls: [{class: db, optional: true}]}
    expect: {healing.ejections: [0, 0]}
  an ejected container leaves its node to other services:
    set:
      nodes: [{name: a, cpu: 8}, {name: b, cpu: 8}]
      services:
        - {name: search, replicas: 2, limits: {cpu: 1}, placed_on: [a, b]}
        - {name: pay, replicas: 2, limits: {cpu: 1}, placed_on: [a, b]}
      workload:
        - {class: search, served_by: search, arrivals: {deterministic: {every: 200ms}}, service: 300ms, timeout: 200ms}
        - {class: pay, served_by: pay, start: 10s, arrivals: {deterministic: {every: 200ms}}, service: 5ms, timeout: 1s}
      policies.heal: {consecutive_errors: {max_percent: 100}}
    expect: {healing.ejections: [2, 2], layers.pay.failed: [0, 0], failures.ejected: [80, 95]}
  a node that one tier ejects still serves another:
    set:
      workload:
        - {class: search, nodes: [db], arrivals: {deterministic: {every: 200ms}}, service: 300ms, timeout: 200ms}
        - {class: pay, nodes: [db], start: 10s, arrivals: {deterministic: {every: 200ms}}, service: 5ms, timeout: 1s}
      policies.heal: {consecutive_errors: {max_percent: 100}}
    expect: {healing.ejections: [2, 2], layers.pay.failed: [0, 0]}
  an ejected replica returns to its tier:
    set: {policies.heal: {consecutive_errors: {errors: 2, max_percent: 50, base: 5s}},
          errors: {nodes: {db1: 1}}, script: [{at: 5s, set_errors: {rate: 0}}]}
    expect: {clients.failed: [2, 2], workers.db1.finished: [50, 53]}
  a tier with its own balancer takes no part in a trial:
    set: {workload.0.service: 20ms, workload.1.balance: round_robin, script: [{at: 1s, set_balance: least_connections}],
          policies.heal: {canary: {length: 10s, percent: 30}}}
    expect: {healing.promotions: [1, 1], healing.rollbacks: [0, 0]}
  a slow tier does not hide the harm that a canary does in a fast one:
    set: {nodes: [{name: web, cpu: 16}, {name: db, speed: 0.1}, {name: fast}], workload.0.service: 1s,
          workload.1.nodes: [db, fast], script: [{at: 1s, set_balance: random}],
          policies: {balance: greedy, heal: {canary: {length: 15s, percent: 50}}}}
    expect: {healing.promotions: [0, 0], healing.rollbacks: [1, 1]}
  an idle node of another tier causes no migration:
    set: {workload: [{class: db, nodes: [db], clients: 20, think: 1ms, service: 1s}],
          policies: {balance: least_connections, heal: migrate}}
    expect: {healing.migrations: [0, 0]}
  an idle node that is too small causes no migration:
    set: {nodes: [{count: 2, cpu: 2}, {cpu: 1}], workload: [{class: db, cpu: 2, clients: 20, think: 1ms, service: 1s}],
          policies: {balance: least_connections, heal: migrate}}
    expect: {healing.migrations: [0, 0]}
  calls migrate off a slow replica:
    set: {workload.1.service: 100ms, nodes.1.count: 3, policies.heal: migrate, script: [{at: 0s, slow: {node: db1, factor: 0.1}}]}
    expect: {healing.migrations: [30, 70], clients.answered: [190, 200]}
  calls migrate between containers:
    set:
      nodes: [{name: web}, {name: a, cpu: 8}, {name: b, cpu: 8}]
      services: [{name: db, replicas: 3, limits: {cpu: 1}, placed_on: [a, b, b]}]
      workload.1: {class: db, served_by: db, service: 100ms}
      policies.heal: migrate
      script: [{at: 0s, slow: {node: a, factor: 0.1}}]
    expect: {healing.migrations: [30, 70], clients.answered: [190, 200]}
  a drain moves a call with its progress:
    set: {workload.0: {class: web, nodes: [web], tasks: [{work: 1s}], calls: db}, workload.1.service: 10s,
          policies.heal: drain, script: [{at: 2s, warn: {node: db1, for: 2s}}]}
    expect: {clients.answered: [1, 1], layers.web.latency.mean: [11, 11]}
  a drain leaves a call that no other replica can take:
    set: {workload.0: {class: web, nodes: [web], tasks: [{work: 1s}], calls: db}, workload.1.service: 10s,
          nodes.1.count: 1, policies.heal: drain, script: [{at: 2s, warn: {node: db, for: 15s}}]}
    expect: {clients.answered: [1, 1], healing.migrations: [0, 0]}
  a drain outlasts a pause and ends after the crash:
    set:
      workload: [{class: db, nodes: [db], tasks: [{arrival: 7s, work: 5s}, {arrival: 7s, work: 1s},
                                                  {arrival: 15s, work: 1s}, {arrival: 15s, work: 1s}]}]
      policies: {heal: drain, detect: {heartbeat: 250ms, timeout: 1s}}
      script: [{at: 1s, warn: {node: db1, for: 9s}}, {at: 2s, stall: {node: db1, for: 3s}}, {at: 12s, restart: db1}]
    expect: {tasks.requeued: [0, 0], workers.db1.finished: [1, 1]}
