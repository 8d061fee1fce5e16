version: 1
title: Random node faults
summary: Nodes crash, pause, slow down and drift at random, and every task still completes.
seed: 1
until: 8s
control: {raft: {nodes: 3}}
nodes: [{count: 2}]
workload:
  - {arrivals: {deterministic: {every: 400ms}}, service: {fixed: 300ms}, limit: 10}
faults:
  random: {crash: 0.5, pause: 0.5, slow: 0.5, drift: 0.5, worker_crash: 0.5}
  until: 4s
expect:
  tasks.completed: 10
