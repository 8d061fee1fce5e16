version: 1
title: Consumers drain a backlog
summary: Each request leaves a job in a queue and is answered at once. A spike brings 30 jobs a second to two consumers that finish 10. No request fails, but jobs wait long after the spike. More consumers shorten the wait.
seed: 1
until: 40s
nodes:
  - {name: web, cpu: 2}
  - {name: w, count: 2}
workload:
  - class: web
    nodes: [web]
    arrivals:
      table: [{at: 0s, rate: 4}, {at: 4s, rate: 30}, {at: 9s, rate: 4}]
    service: {fixed: 5ms}
    calls: [{class: jobs, async: true}]
  - {class: jobs, nodes: [w], binding: late, service: {fixed: 200ms}}
policies:
  client: {timeout: 60s}
expect:
  clients.failed: 0
  layers.jobs.backlog.peak: {min: 65}
  layers.jobs.backlog.length: {max: 5}
