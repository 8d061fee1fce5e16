version: 1
title: Backing off through an outage
summary: The server is down for three seconds. Six attempts with doubling delays outlast that, and no request fails.
seed: 1
until: 15s
nodes:
  - {count: 1}
workload:
  - class: requests
    arrivals: {poisson: {rate: 5}}
    service: {exponential: {mean: 50ms}}
policies:
  retry: {exponential: {attempts: 6}}
script:
  - {at: 4s, crash: w1}
  - {at: 7s, restart: w1}
lanes:
  - "as-is"
  - "retry={fixed: {attempts: 6}}"
expect:
  clients.failed: 0
