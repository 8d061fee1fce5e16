version: 1
title: Failover to the next region
summary: East and west have five workers each, and all tasks stay in the east as long as enough of its workers are up. While three of five are down it takes 56 % of the tasks, and the rest spills to the west.
seed: 8
until: 3m
nodes:
  - {name: east, count: 5, region: East}
  - {name: west, count: 5, region: West}
workload:
  - class: requests
    arrivals: {poisson: {rate: 3}}
    service: {exponential: {mean: 1s}}
    region: East
policies:
  queue: fcfs
  balance: priority_failover
  detect: {heartbeat: 500ms, timeout: 2s}
network:
  latency: {uniform: {low: 1ms, high: 3ms}}
  region: East
  regions:
    East: {West: 40ms}
script:
  - {at: 60s, crash: east1}
  - {at: 61s, crash: east2}
  - {at: 62s, crash: east3}
  - {at: 120s, restart: east1}
  - {at: 120s, restart: east2}
  - {at: 120s, restart: east3}
expect:
  all.turnaround.mean: {max: 2.5}
  workers.west1.finished: {min: 10, max: 40}
