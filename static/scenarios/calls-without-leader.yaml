version: 1
title: Calls continue without a leader
summary: Two of three control nodes are down for six seconds. New requests need the scheduler and time out, but consumers keep taking jobs and calling the database. Five control nodes would keep their majority.
seed: 1
until: 20s
control: {raft: {nodes: 3}}
nodes:
  - {name: web, cpu: 2}
  - {name: w, count: 2}
  - {name: db}
workload:
  - class: web
    nodes: [web]
    arrivals:
      table: [{at: 0s, rate: 16}, {at: 6s, rate: 4}]
    service: {fixed: 5ms}
    timeout: 1s
    calls: [{class: jobs, async: true}]
  - {class: jobs, nodes: [w], binding: late, service: {fixed: 400ms}, calls: database}
  - {class: database, nodes: [db], service: {fixed: 50ms}}
policies:
  client: {timeout: 60s}
network:
  latency: {fixed: 2ms}
script:
  - {at: 6s, crash: n1}
  - {at: 6s, crash: n2}
  - {at: 12s, restart: n1}
  - {at: 12s, restart: n2}
expect:
  clients.failed: {min: 8}
  layers.jobs.failed: 0
  layers.jobs.cpu.utilisation: {min: 0.9}
