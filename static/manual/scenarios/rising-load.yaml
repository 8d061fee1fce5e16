version: 1
title: A rising load on a read-through cache, with a queue of log entries behind it
until: 30s
nodes: [{name: cache, cpu: 2}, {name: db, cpu: 4}, {name: log, count: 2}]
workload:
  - class: cache
    nodes: [cache]
    arrivals: {table: [{at: 0s, rate: 10}, {at: 20s, rate: 100, ramp: true}]}
    key: home
    service: {fixed: 1ms}
    cache: {capacity: 10, ttl: 5s, coalesce: true}
    calls: [db, {class: log, async: true}]
  - {class: db, nodes: [db], service: {fixed: 200ms}}
  - {class: log, nodes: [log], binding: late, service: {fixed: 1s}}
expect:
  layers.db.requests: 6
