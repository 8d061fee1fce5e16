version: 1
title: Requests over a lossy network
summary: A client waits 300 ms for each answer, and 2 s more before it asks again. Messages are lost in both directions, and the server drops a request that comes after its timeout.
seed: 1
until: 10020s
nodes:
  - {count: 1, cpu: 4}
workload:
  - class: requests
    arrivals: {deterministic: {every: 20s}}
    service: {fixed: 50ms}
    limit: 500
policies:
  client: {timeout: 300ms, propagate: true}
  retry: {fixed: {attempts: 4, base: 2s}}
network:
  latency: {fixed: 50ms}
  loss: 0.2
expect:
  clients.requests: 500
