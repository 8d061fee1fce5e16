version: 1
title: Scaling behaviour
summary: An autoscaler adds at most 2 replicas per minute, and a schedule asks for 8 replicas every 10 minutes.
seed: 1
until: 15m
nodes: [{cpu: 16}]
workload:
  - {class: requests, arrivals: {poisson: {rate: 0.3}}, service: {fixed: 4s}}
services:
  - {name: web, replicas: 2, requests: {cpu: 1}}
autoscale:
  services:
    - service: web
      class: requests
      min: 2
      max: 10
      target: 70
      tolerance: 0.3
      initialization: 30s
      up: {select: min, policies: [{by: 2, per: 1m}, {by: 50%, per: 1m}]}
      down: {window: 1m}
      schedule: [{at: 1m, for: 4m, every: 10m, min: 8}]
expect:
  autoscalers.web.peak: 8
