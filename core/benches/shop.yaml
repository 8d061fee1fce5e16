# The shop of the chapter on the builder, with a limit instead of an end and a goal.
version: 1
warm_up: 2s
nodes:
  - {name: web, count: 3, cpu: 4}
  - {name: cache, cpu: 4}
  - {name: database, cpu: 5}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 400}}
    service: {exponential: {mean: 20ms}}
    calls: [cache, {class: database, probability: 20%}]
    holds_worker: true
    limit: 1000000
  - {class: cache, nodes: [cache], service: {samples: [1ms, 2ms, 3ms]}}
  - {class: database, nodes: [database], service: {percentiles: {p50: 20ms, p99: 100ms}}}
policies: {balance: least_connections}
