version: 1
title: Taints and tolerations
summary: Only the monitor tolerates the database node's taint, and the other node has room for just 3 containers.
until: 10s
nodes:
  - {name: shared, cpu: 4, containers: 3}
  - {name: database, cpu: 4, taints: [{key: dedicated, value: database, effect: no_execute}]}
services:
  - name: monitor
    kind: daemon
    tolerations: [{key: dedicated, operator: exists, effect: no_execute}]
  - {name: web, replicas: 3}
expect:
  containers.pending: 1
