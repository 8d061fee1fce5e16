version: 1
title: Two endpoints, a look-aside cache that is flushed, and a small connection pool
until: 30s
nodes: [{name: web, count: 2, cpu: 2}, {name: cache}, {name: db, count: 2, cpu: 2}]
workload:
  - class: page
    nodes: [web]
    arrivals: {poisson: {rate: 50}}
    keys: {count: 200, skew: 1}
    service: {exponential: {mean: 5ms}}
    threads: 20
    on_crash: fail
    admit: {token_bucket: {rate: 200}}
    calls: [cache, {class: db, on_miss: cache, connections: 2, optional: true}]
  - {class: search, tier: page, arrivals: {poisson: {rate: 5}}, service: {fixed: 20ms}}
  - {class: cache, nodes: [cache], service: {fixed: 1ms}, cache: {capacity: 100, warm: true}}
  - class: db
    nodes: [db]
    service: {exponential: {mean: 20ms}}
    balance: least_connections
    queue: lifo
    queue_limit: 10
    guard: circuit_breaker
    timeout: 100ms
    retry: {full_jitter: {attempts: 2}}
    avoid_failed: true
script:
  - {at: 15s, flush: cache}
expect:
  layers.cache.cache.hit_ratio: 0.7..0.85
