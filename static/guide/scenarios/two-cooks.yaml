version: 1
title: Two cooks
summary: Orders come a little slower than two cooks can do them. One burns a hand and comes back after ten seconds.
seed: 7
until: 60s
nodes:
  - {name: cook, count: 2}
workload:
  - class: orders
    arrivals: {poisson: {rate: 1}}
    service: {exponential: {mean: 1.5s}}
policies:
  queue: fcfs
  balance: least_connections
  detect: {heartbeat: 500ms, timeout: 2s}
script:
  - {at: 20s, crash: cook2}
  - {at: 30s, restart: cook2}
expect:
  tasks.rejected: {max: 0}
  all.wait.max: {min: 5}
