version: 1
title: Shedding the least important
summary: Users and batch jobs together overload a server. Batch jobs are refused at a shorter queue, so no user is.
seed: 1
until: 25s
nodes:
  - {count: 1}
workload:
  - class: users
    arrivals: {poisson: {rate: 5}}
    service: {fixed: 100ms}
  - class: batch
    arrivals: {poisson: {rate: 10}}
    service: {fixed: 100ms}
    priority: 2
policies:
  client: {timeout: 5s}
  admit: priority_shedding
lanes:
  - "admit=queue_length"
  - "as-is"
expect:
  layers.users.failed: 0
  layers.batch.answered: {min: 97}
