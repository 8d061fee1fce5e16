version: 1
title: Scheduling sandbox
summary: A balancer shares out about two tasks a second among four workers, which are 65 % busy. Most tasks need a second or less, but one in seven needs 5 s and holds up those behind it. Nothing fails until you slow or crash a worker.
seed: 38
until: 20m
nodes:
  - {count: 4, region: yard}
workload:
  - class: tasks
    # Nearly even arrivals keep the picture calm. Queues then come from long tasks, which the reader can see.
    arrivals: {uniform: {low: 300ms, high: 700ms}}
    service: {samples: [500ms, 500ms, 600ms, 700ms, 800ms, 1s, 5s]}
    region: clients
policies:
  binding: early
  queue: fcfs
  balance: round_robin
  detect: {heartbeat: 500ms, timeout: 1500ms}
network:
  # A task needs a second to reach the balancer, so the reader sees it coming. The balancer stands
  # beside its workers, so it decides on the very queues that are drawn.
  region: yard
  regions:
    clients: {yard: 1s}
expect:
  tally.requeued: {max: 0}
  tally.rejected: {max: 0}
