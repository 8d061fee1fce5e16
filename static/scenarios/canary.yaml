version: 1
title: A canary is rolled back
summary: A change to round robin would flood the slow worker. It is tried on a fifth of the tasks, fares worse, and is taken back.
seed: 1
until: 30s
nodes:
  - {count: 2}
  - {speed: 0.1}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 8}}
    service: {fixed: 100ms}
policies:
  balance: greedy
  heal: {canary: {percent: 20, length: 10s}}
script:
  - {at: 5s, set_balance: round_robin}
lanes:
  - "heal=none"
  - "as-is"
expect:
  healing.rollbacks: 1
  all.turnaround.p99: {max: 2}
