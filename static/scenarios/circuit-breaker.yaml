version: 1
title: A circuit breaker gives a rest
summary: A server whose clients retry stops for three seconds. The breaker opens, the backlog drains, and three trial calls close it again.
seed: 1
until: 40s
nodes:
  - {count: 1}
workload:
  - class: requests
    arrivals: {poisson: {rate: 6}}
    service: {fixed: 100ms}
policies:
  client: {timeout: 1500ms}
  retry: {fixed: {attempts: 2, base: 0}}
  guard: {circuit_breaker: {size: 20, wait: 4s, trials: 3}}
script:
  - {at: 3s, stall: {node: w1, for: 3s}}
lanes:
  - "guard=none"
  - "as-is"
expect:
  clients.calm: {min: 26}
  failures.breaker_open: {min: 39, max: 49}
