version: 1
until: 60s
nodes:
  - {name: web, count: 3, cpu: 2}
  - {name: cache}
  - {name: database, count: 2, cpu: 2}
  - {name: mail, count: 2}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 400}}
    keys: {count: 5000}
    service: {exponential: {mean: 2ms}}
    threads: 32
    queue_limit: 50
    on_crash: fail
    retry: {full_jitter: {attempts: 2}}
    calls:
      - cache
      - {class: database, on_miss: cache}
      - {class: mail, probability: 0.1, async: true}
  - {class: cache, nodes: [cache], service: {fixed: 1ms}, cache: {capacity: 4700, warm: true}}
  - class: database
    nodes: [database]
    service: {exponential: {mean: 20ms}}
    pool: 11
    timeout: 200ms
    retry: {full_jitter: {attempts: 3}}
  - {class: mail, nodes: [mail], service: {exponential: {mean: 5ms}}, threads: 1, binding: late, calls: database}
policies: {client: {cancel: true}, balance: least_connections, detect: {heartbeat: 100ms, timeout: 300ms}}
expect:
  requests.latency.p99: {max: 300ms}
