version: 1
until: 60s
nodes:
  - {name: server}
workload:
  - {class: server, nodes: [server], arrivals: {poisson: {rate: 5}}, service: {exponential: {mean: 100ms}}, on_crash: fail}
policies: {balance: round_robin, detect: {heartbeat: 100ms, timeout: 300ms}, client: {timeout: 10s}}
expect:
  requests.latency.p99: {max: 1s}
