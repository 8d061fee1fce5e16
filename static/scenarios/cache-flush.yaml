version: 1
title: Collapse after a cache flush
summary: The database can serve a third of the requests, and the cache answers most of them. After a flush its queue grows until every answer is too late to be cached, so the cache stays cold. A short queue lets it fill again.
seed: 1
until: 40s
nodes:
  - {name: web, cpu: 2}
  - {name: cache}
  - {name: db}
workload:
  - class: web
    nodes: [web]
    arrivals:
      table: [{at: 0s, rate: 8}, {at: 8s, rate: 20, ramp: true}, {at: 12s, rate: 60, ramp: true}]
    keys: {count: 60}
    service: {fixed: 5ms}
    calls: cache
  - class: cache
    nodes: [cache]
    cache: {capacity: 60}
    service: {fixed: 1ms}
    calls: database
  - {class: database, nodes: [db], queue_limit: 200, service: {fixed: 50ms}}
policies:
  client: {timeout: 500ms}
script:
  - {at: 15s, flush: cache}
expect:
  clients.failed: {min: 900}
