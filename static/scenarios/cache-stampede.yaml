version: 1
title: Cache stampede
summary: Every request reads one popular key. Whenever it expires, all requests miss until the first query returns, and each sends the database the same query. Coalescing lets them share one.
seed: 1
until: 30s
nodes:
  - {name: web, cpu: 2}
  - {name: cache}
  - {name: db, cpu: 3}
workload:
  - class: web
    nodes: [web]
    arrivals: {poisson: {rate: 30}}
    keys: {count: 1}
    service: {fixed: 5ms}
    calls: cache
  - class: cache
    nodes: [cache]
    cache: {capacity: 100, ttl: 5s}
    service: {fixed: 1ms}
    calls: database
  - {class: database, nodes: [db], service: {fixed: 700ms}}
policies:
  client: {timeout: 2s}
expect:
  layers.database.requests: {min: 60}
  clients.failed: {min: 20}
