# Tiers that are services with an autoscaler. 20 requests a second work for 10 ms and wait 390 ms, so
# they use 0.2 cores, and 8 are in progress.
base:
  version: 1
  until: 20s
  nodes: [{name: app, cpu: 64}, {name: db, cpu: 64, taints: [{key: db}]}]
  services: [{name: api, placed_on: [app], requests: {cpu: 1}}]
  autoscale:
    services: [{service: api, class: api, max: 5, target: 50, every: 2s, down: {window: 0}}]
  workload:
    - {class: api, arrivals: {deterministic: {every: 50ms}}, service: 10ms, calls: db}
    - {class: db, nodes: [db], service: 390ms}

examples:
  waiting threads are no reason to scale on CPU:
    set: {workload.0.threads: 20}
    expect: {autoscalers.api.peak: 1, clients.latency.max: 0.4}
  held workers are no reason to scale on CPU:
    set: {workload.0.holds_worker: true, services.0.limits: {cpu: 10}}
    expect: {autoscalers.api.peak: 1, clients.latency.max: 0.4}
  working threads are a reason to scale on CPU:
    set: {workload.0.threads: 20, autoscale.services.0.target: 10}
    expect: {services.api.ready: 2}
  requests that wait for calls count as concurrency:
    set: {autoscale.services.0.metric: concurrency, autoscale.services.0.target: 2}
    expect: {services.api.ready: 4}
  # One replica has done 2 of the 22 s of work when 4 more join it.
  added replicas drain a shared backlog:
    set:
      autoscale.services.0.metric: backlog
      autoscale.services.0.target: 1
      workload: [{class: api, binding: late, arrivals: {deterministic: {every: 1us}}, limit: 22, service: 1s}]
    expect: {clients.answered: 22, makespan: 6}
  # The message is sent at 9 s, and the autoscaler sees it at 10 s.
  consumers scale to zero, and return for a message:
    set:
      autoscale.services.0.metric: backlog
      autoscale.services.0.target: 1
      autoscale.services.0.min: 0
      workload:
        - {class: producer, nodes: [db], tasks: [{work: 9s}], calls: [{class: api, async: true}]}
        - {class: api, binding: late, service: 300ms}
    expect: {layers.api.latency.mean: 1.3, services.api.ready: 0}
