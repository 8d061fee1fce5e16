version: 1
title: Tasks leave a slow worker
summary: Round robin keeps feeding a worker that has turned slow. Each second some of its tasks move to the others.
seed: 1
until: 30s
nodes:
  - {count: 4}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 6}}
    service: {fixed: 300ms}
policies:
  heal: migrate
script:
  - {at: 3s, slow: {node: w2, factor: 0.1}}
lanes:
  - "heal=none"
  - "as-is"
expect:
  healing.migrations: {min: 31}
  mean_waiting: {max: 2.6}
