version: 1
title: Scaling a node pool down
summary: When the service shrinks, up to half of the pool is drained at a time, until its minimum of 2 nodes is left.
until: 10m
nodes: [{name: base, cpu: 2}]
services:
  - {name: web, replicas: 14, requests: {cpu: 1}}
autoscale:
  pools:
    - {name: small, node: {cpu: 2}, min: 2, max: 6, startup: 30s}
  nodes: {every: 30s, at_once: 0.5, unneeded: 1m, delay_after_add: 1m}
script:
  - {at: 3m, scale: {service: web, replicas: 2}}
expect:
  pools.nodes: 2
