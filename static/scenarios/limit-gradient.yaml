version: 1
title: A limit that follows latency
summary: The server drops to a third of its speed for a while. The limit on calls in flight falls as answers get slower.
seed: 1
until: 25s
nodes:
  - {count: 1}
workload:
  - class: requests
    arrivals: {poisson: {rate: 14}}
    service: {fixed: 50ms}
policies:
  client: {timeout: 2s}
  guard: {gradient: {min: 1, min_rtt: 60ms, window: 1s}}
script:
  - {at: 5s, slow: {node: w1, factor: 0.33}}
  - {at: 18s, slow: {node: w1, factor: 1}}
lanes:
  - "guard=none"
  - "as-is"
expect:
  failures.timeout: 0
  clients.latency.p90: {min: 0.26, max: 0.33}
