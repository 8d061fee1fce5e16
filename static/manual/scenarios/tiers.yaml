version: 1
title: A page that asks two tiers at once, and sometimes a third
until: 30s
warm_up: 5s
nodes:
  - {name: web, count: 3, cpu: 4}
  - {name: cache, cpu: 2}
  - {name: search, count: 2, cpu: 2}
  - {name: database, cpu: 2}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 3000/min}}
    service: {normal: {mean: 20ms, deviation: 5ms}}
    holds_worker: true
    calls: [{class: cache, parallel: true}, {class: search, parallel: true}, {class: database, probability: 20%}]
  - {class: cache, nodes: [cache], service: {samples: [1ms, 1ms, 2ms, 9ms]}}
  - {class: search, nodes: [search], service: {percentiles: {p50: 20ms, p99: 150ms}}}
  - {class: database, nodes: [database], service: {exponential: {mean: 25ms}}}
policies: {balance: least_connections}
expect:
  requests.latency.p99: {max: 400ms}
