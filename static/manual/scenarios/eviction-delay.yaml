version: 1
title: Eviction delay
summary: After a node fails, its container is evicted only after 30 seconds, and the replacement waits instead of preempting another.
until: 1m
nodes: [{count: 2, cpu: 2}]
policies:
  detect: {heartbeat: 1s, timeout: 3s}
services:
  - {name: api, requests: {cpu: 2}, placed_on: [w1], priority: 10, preempts: false, eviction_delay: 30s}
  - {name: reports, requests: {cpu: 2}, placed_on: [w2]}
script:
  - {at: 10s, crash: w1}
expect:
  services.reports.ready: 1
  containers.pending: 1
