version: 1
title: Shard replicas across zones
summary: Each shard has a replica in both zones, so no data is lost when a whole zone fails.
until: 20s
nodes:
  - {count: 2, labels: {zone: a}}
  - {count: 2, labels: {zone: b}}
data: {shards: 32, size: 50, rate: 100, replicas: 2, partitioner: ring, points: 64, spread_by: zone}
policies:
  detect: {heartbeat: 1s, timeout: 3s}
script:
  - {at: 5s, crash: zone=a}
expect:
  data.lost: 0
