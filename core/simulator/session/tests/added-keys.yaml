# Uses each key that only RunConfig can hold.
version: 1
title: Tiers with added keys
until: 10s
warm_up: 1s
context_switch: 1ms
nodes:
  - {name: web, cpu: 100, labels: {tier: web}}
  - {name: cache, labels: {tier: cache}}
  - {name: database}
services:
  - {name: front, replicas: 2, requests: {cpu: 4}, node_selector: {tier: web}}
  - {name: redis, replicas: 1, requests: {cpu: 1}, node_selector: {tier: cache}}
workload:
  - class: web
    arrivals: {deterministic: {every: 100ms}}
    service: 5ms
    calls: [cache, database]
    holds_worker: true
    patience: 5s
  - {class: cache, served_by: redis, service: {samples: [1ms, 2ms]}}
  - {class: database, nodes: [database], service: 60ms}
  - {class: backup, nodes: [web], tasks: [{work: 2s, io_bursts: [{after: 1s, length: 1s}]}]}
autoscale:
  services:
    - {service: front, class: web, max: 20, target: 70, up: {policies: [{by: 900%, per: 60s}]}}
