version: 1
until: 60s
control: {raft: {nodes: 3}}
nodes:
  - {name: worker, count: 3, cpu: 2}
workload:
  - {class: worker, nodes: [worker], arrivals: {poisson: {rate: 8}}, service: {exponential: {mean: 500ms}}, on_crash: fail}
policies: {balance: least_connections, detect: {heartbeat: 500ms, timeout: 2s}, client: {timeout: 30s}}
expect:
  requests.latency.p99: {max: 5s}
