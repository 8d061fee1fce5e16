version: 1
title: Sessions by numbered bucket
summary: 500 sessions are spread by jump hash, which knows workers by number alone. The second of five leaves, those behind it move up, and their sessions with them; the one that joins at the end takes its share only.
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
  balance: jump_hash
script:
  - {at: 60s, remove_node: node2}
  - {at: 120s, add_node: {name: node6}}
expect:
  tally.moved: {min: 380, max: 480}
