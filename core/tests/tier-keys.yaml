version: 1
title: A shop in which every key of a tier or a call has an effect
until: 8s
warm_up: 1s
network: {latency: 1ms}
nodes:
  - {name: web, count: 2, cpu: 2}
  - {name: cache}
  - {name: db, count: 2}
  - {name: ads}
  - {name: mail, count: 2}
workload:
  - class: web
    nodes: [web]
    arrivals: {table: [{at: 0s, rate: 30}, {at: 4s, rate: 60, ramp: true}]}
    keys: {count: 40}
    service: {exponential: {mean: 10ms}}
    threads: 16
    on_crash: fail
    calls:
      - {class: cache}
      - {class: db, on_miss: cache, connections: 3}
      - {class: ads, optional: true}
      - {class: mail, async: true}
  - {class: cache, nodes: [cache], service: {fixed: 1ms}, cache: {capacity: 20, ttl: 2s}}
  - class: db
    nodes: [db]
    service: {exponential: {mean: 35ms}}
    balance: random
    queue: lifo
    queue_limit: 10
    timeout: 200ms
    retry: {fixed: {attempts: 2, base: 0}}
    avoid_failed: true
    guard: {bulkhead: {calls: 30}}
  - class: ads
    nodes: [ads]
    service: {fixed: 2ms}
    admit: {token_bucket: {rate: 40, burst: 5}}
    cache: {capacity: 10, coalesce: true}
    calls: [{class: bids}]
  - {class: mail, nodes: [mail], service: {exponential: {mean: 30ms}}, binding: late}
  - {class: bids, tier: web, service: {fixed: 60ms}}
script:
  - {at: 3s, flush: cache}
  - {at: 6s, crash: web1}
  - {at: 6.2s, restart: web1}
