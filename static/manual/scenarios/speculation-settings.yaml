version: 1
title: Speculative execution
summary: Every 5 seconds, the slowest tasks get a second copy on a faster node.
until: 5m
nodes:
  - {count: 3, cpu: 2}
  - {name: slow, speed: 0.2}
policies: {binding: late}
batch:
  jobs:
    - {name: index, stages: [{tasks: 7, service: {fixed: 32s}}]}
  speculate: true
  late: {every: 5s, min_age: 10s, slow: 0.1}
expect:
  batch.copies_won: 1
