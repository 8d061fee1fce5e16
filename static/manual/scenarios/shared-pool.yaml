version: 1
title: Two endpoints that share one connection pool
until: 30s
nodes: [{name: web, cpu: 2}, {name: db, cpu: 8}]
workload:
  - {class: page, nodes: [web], arrivals: {poisson: {rate: 50}}, service: {fixed: 2ms}, calls: db}
  - {class: search, tier: page, arrivals: {poisson: {rate: 10}}, service: {fixed: 5ms}, calls: [db, db]}
  - {class: db, nodes: [db], service: {exponential: {mean: 40ms}}, pool: 4}
expect:
  layers.db.connections.utilisation: 0.6..0.8
