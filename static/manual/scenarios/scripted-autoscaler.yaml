version: 1
title: A scripted autoscaler
summary: A script asks for 3 spare replicas beside those that are busy.
seed: 1
until: 2m
nodes: [{cpu: 16}]
workload:
  - {class: requests, arrivals: {deterministic: {every: 1s}}, service: {fixed: 1500ms}}
services:
  - {name: web, replicas: 2, requests: {cpu: 1}}
policies:
  autoscaler:
    script:
      source: "const spare = param(1, 0, 8); fn replicas(metrics) { metrics.busy + spare }"
      params: {spare: 3}
autoscale:
  services:
    - {service: web, class: requests, max: 10, target: 70}
expect:
  autoscalers.web.replicas: 5
