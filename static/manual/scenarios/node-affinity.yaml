version: 1
title: Node affinity and extended resources
summary: Training needs a GPU and a recent node, so only 2 of its 3 replicas can run.
until: 10s
nodes:
  - {name: general, cpu: 8, labels: {pool: general}}
  - {name: old, cpu: 8, disk: 500, labels: {generation: "3"}, extended: {nvidia.com/gpu: 4}}
  - {name: new, cpu: 8, disk: 500, labels: {generation: "5"}, extended: {nvidia.com/gpu: 2}}
services:
  - {name: web, replicas: 2, limits: {cpu: 2}, node_selector: {pool: general}}
  - name: training
    replicas: 3
    requests: {cpu: 2, disk: 100, extended: {nvidia.com/gpu: 1}}
    affinity:
      node:
        required:
          - [{key: generation, operator: gt, values: ["4"]}]
expect:
  services.training.ready: 2
