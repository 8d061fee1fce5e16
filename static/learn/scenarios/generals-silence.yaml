version: 1
title: A request without an answer
summary: A client sends one request and waits 1.7 s for the answer. The worker is cut off before or after the request reaches it.
seed: 1
until: 5s
nodes:
  - {count: 1}
workload:
  - class: requests
    tasks:
      - {arrival: 100ms, work: 400ms}
policies:
  client: {timeout: 1700ms}
network:
  latency: {fixed: 200ms}
script:
  - {at: 700ms, isolate: w1}
expect:
  clients.failed: 1
