version: 1
title: Sessions on a ring
summary: "500 sessions on five workers, hashed consistently: each worker has 160 points on a ring. The sessions of a worker that leaves go to others, one that joins takes its share, and no other session moves."
seed: 9
until: 3m
nodes:
  - {name: node, count: 5}
workload:
  - class: requests
    arrivals: {poisson: {rate: 25}}
    service: {exponential: {mean: 100ms}}
    keys: {count: 500}
policies:
  queue: fcfs
  balance: ketama
script:
  - {at: 60s, remove_node: node2}
  - {at: 120s, add_node: {name: node6}}
expect:
  tally.moved: {max: 190}
