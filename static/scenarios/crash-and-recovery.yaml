version: 1
title: Crash and recovery
summary: Four workers send a heartbeat every 0.5 s. Two crash, one after the other; after 2 s without a message their tasks are requeued, and none is lost or done twice.
seed: 6
until: 2m
nodes:
  - {count: 4}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 1.5}}
    service: {exponential: {mean: 1.5s}}
    end: 100s
policies:
  binding: early
  queue: fcfs
  balance: least_connections
  detect: {heartbeat: 500ms, timeout: 2s}
network:
  latency: {exponential: {mean: 30ms}}
script:
  - {at: 10s, crash: w1}
  - {at: 30s, restart: w1}
  - {at: 40s, crash: w2}
  - {at: 60s, restart: w2}
expect:
  tally.requeued: {min: 2}
  tally.completed: {min: 116, max: 116}
  tally.arrived: {min: 116, max: 116}
