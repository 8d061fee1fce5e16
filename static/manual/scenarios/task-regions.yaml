version: 1
title: Regions of tasks
summary: The balancer sends each task to the node in its client's region.
notes:
  - The latency between the regions is half of a measured round trip of 80 ms.
nodes:
  - {name: east, region: East}
  - {name: west, region: West}
network:
  region: East
  regions: {East: {West: 40ms}}
workload:
  - {class: requests, tasks: [{work: 1s, region: West}]}
policies: {balance: geo}
script:
  - {at: 2s, submit: {class: requests, work: 1s, region: West}}
expect:
  workers.west.finished: 2
