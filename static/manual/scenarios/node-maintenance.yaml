version: 1
title: Node maintenance
summary: A node is drained and returned to service, and later all services are stopped and started again.
until: 1m
nodes: [{count: 2, cpu: 2}]
services:
  - {name: web, replicas: 4, requests: {cpu: 1}}
script:
  - {at: 10s, drain: w1}
  - {at: 20s, uncordon: w1}
  - {at: 30s, down: all}
  - {at: 40s, up: all}
expect:
  services.web.ready: 4
