version: 1
title: Weighted turns, spread out
summary: "One worker of weight 6 and six of weight 1, the turns spread out as nginx does it: every other one is the big worker's. Each gets tasks by its weight, and hardly any task waits."
seed: 1
nodes:
  - {name: big, speed: 6, weight: 6}
  - {name: small, count: 6}
workload:
  - class: tasks
    arrivals: {deterministic: {every: 100ms}}
    service: {fixed: 1s}
    limit: 600
policies:
  queue: fcfs
  balance: smooth_weighted_round_robin
expect:
  all.wait.max: {max: 0.1}
  workers.big.finished: {min: 300, max: 300}
