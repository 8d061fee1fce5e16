version: 1
title: An exhausted connection pool
summary: A query takes 100 ms, so 4 connections carry 40 queries a second. When the load rises to 60, requests time out waiting for a connection, while three quarters of the database are idle. A larger pool carries the load.
seed: 1
until: 25s
nodes:
  - {name: web, cpu: 2}
  - {name: db, cpu: 16}
workload:
  - class: web
    nodes: [web]
    arrivals:
      table: [{at: 0s, rate: 20}, {at: 5s, rate: 60}, {at: 11s, rate: 20}]
    service: {fixed: 5ms}
    calls: [{class: database, connections: 4}]
  - {class: database, nodes: [db], service: {fixed: 100ms}, timeout: 10s}
policies:
  client: {timeout: 1s}
expect:
  clients.failed: {min: 100}
  layers.database.cpu.utilisation: {max: 0.25}
