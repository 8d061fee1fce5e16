version: 1
title: Sessions on a ring of one size
summary: 500 sessions on five workers, hashed onto a ring that always has about 1,024 points. When a worker leaves the others get more points and take sessions from each other; when one joins they lose them again.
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
  balance: ring_hash
script:
  - {at: 60s, remove_node: node2}
  - {at: 120s, add_node: {name: node6}}
expect:
  tally.moved: {min: 240, max: 340}
