version: 1
title: Weights and limits of batch queues
summary: Production is guaranteed 75% of the cluster and runs its urgent job first, while research never gets more than half.
nodes: [{count: 4, cpu: 4, memory: 16}]
network: {bandwidth: 100}
policies: {binding: late}
batch:
  queues:
    - {name: production, weight: 3}
    - {name: research, max: 0.5}
  jobs:
    - {name: reports, queue: production, priority: 2, stages: [{tasks: 12, service: {fixed: 30s}}]}
    - {name: billing, queue: production, priority: 1, stages: [{tasks: 12, service: {fixed: 30s}}]}
    - name: training
      queue: research
      stages:
        - {tasks: 16, cpu: 2, memory: 12, service: {fixed: 1m}, input: {size: 512, replicas: 1}}
expect:
  queues.production.guaranteed: 0.75
