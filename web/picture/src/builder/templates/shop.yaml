version: 1
until: 60s
nodes:
  - {name: web, count: 3, cpu: 4}
  - {name: cache, cpu: 4}
  - {name: database, cpu: 5}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 400}}
    service: {exponential: {mean: 20ms}}
    calls: [cache, {class: database, probability: 0.2}]
    holds_worker: true
    on_crash: fail
    timeout: 1s
    retry: {full_jitter: {attempts: 2}}
  - {class: cache, nodes: [cache], service: {exponential: {mean: 2ms}}}
  - {class: database, nodes: [database], service: {exponential: {mean: 25ms}}}
policies: {balance: least_connections, queue_limit: 200, detect: {heartbeat: 100ms, timeout: 300ms}}
expect:
  requests.latency.p99: {max: 200ms}
