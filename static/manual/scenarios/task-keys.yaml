version: 1
title: Keys of tasks
summary: A hashing balancer sends all tasks with the same key to the same node.
nodes: [{count: 3}]
workload:
  - {class: polls, key: alice, arrivals: {deterministic: {every: 1s}}, service: {fixed: 100ms}, limit: 4}
  - {class: orders, tasks: [{work: 1s, key: alice}]}
policies: {balance: rendezvous}
script:
  - {at: 2s, submit: {class: orders, work: 1s, key: alice}}
expect:
  workers.w1.finished: 6
