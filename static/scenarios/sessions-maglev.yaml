version: 1
title: Sessions in a table
summary: 500 sessions on five workers, looked up in a table that the workers fill in turns. It has only 101 places, few for five workers, so some sessions move needlessly; with 65,537, Maglev's usual size, hardly any do.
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
  balance: {maglev: {table_size: 101}}
script:
  - {at: 60s, remove_node: node2}
  - {at: 120s, add_node: {name: node6}}
expect:
  tally.moved: {min: 260, max: 350}
