version: 1
title: Backpressure along a chain
summary: The database is too slow for the load. Each layer sends only as answers return, so the excess waits and fails at the first client, before any work is spent on it.
seed: 1
until: 30s
nodes:
  - {count: 3}
workload:
  - class: web
    arrivals: {poisson: {rate: 4}}
    service: {exponential: {mean: 20ms}}
    calls: api
    nodes: [w1]
  - class: api
    service: {exponential: {mean: 20ms}}
    calls: database
    nodes: [w2]
  - class: database
    service: {exponential: {mean: 350ms}}
    nodes: [w3]
policies:
  client: {timeout: 4s}
  guard: {backpressure: {credits: 3, buffer: 5}}
lanes:
  - "guard=none"
  - "as-is"
expect:
  clients.wasted: 0
  clients.latency.mean: {min: 2.5, max: 3.1}
