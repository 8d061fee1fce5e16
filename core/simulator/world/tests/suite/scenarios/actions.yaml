# Classes and workers whose names read like an intervention.

version: 1
title: cancelling_the_faults_spares_the_cancellation_of_a_class
until: 10s
nodes: [{}]
workload: [{class: cache/get, timeout: 20s, tasks: [{work: 4s}]}]
script: [{at: 2s, cancel: cache/get}, {at: 1s, cancel: script/faults}]
expect:
  clients.failed: 1
---
version: 1
title: stall_names_a_worker_before_a_message
until: 10s
nodes: [{name: message/12}]
workload: [{tasks: [{work: 4s}]}]
script: [{at: 1s, stall: {node: message/12, for: 2s}}]
expect:
  makespan: 6
---
version: 1
title: a_flush_that_reaches_a_cache_cancels_no_class
until: 10s
nodes: [{cpu: 4}]
workload:
  - {class: cache/get, tasks: [{work: 1s, key: k}, {work: 4s, key: k}], calls: get}
  - {class: get, service: 1ms, cache: {capacity: 2}, calls: db}
  - {class: db, service: 1ms}
script: [{at: 2s, flush: get}]
expect:
  layers.db.requests: 2
