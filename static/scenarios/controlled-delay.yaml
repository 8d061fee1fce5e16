version: 1
title: Dropping by delay
summary: Thirteen requests a second come to a server that does ten. While the wait stays above its target, drops come faster and faster.
seed: 1
until: 30s
nodes:
  - {count: 1}
workload:
  - class: requests
    arrivals: {poisson: {rate: 13}}
    service: {fixed: 100ms}
policies:
  client: {timeout: 5s}
  admit: {codel: {target: 200ms, interval: 1s}}
lanes:
  - "admit=none"
  - "as-is"
expect:
  failures.shed: {min: 81, max: 110}
  clients.latency.mean: {min: 0.88, max: 1.1}
