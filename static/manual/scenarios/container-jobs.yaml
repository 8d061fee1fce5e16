version: 1
title: Jobs that complete or fail
summary: One job runs 6 containers, 2 at a time, while another reaches its backoff limit and fails.
until: 2m
nodes: [{cpu: 4}]
services:
  - {name: export, kind: job, replicas: 6, parallelism: 2, work: 20s}
  - {name: migrate, kind: job, work: 30s, fails: {after: {fixed: 5s}}, backoff_limit: 3}
expect:
  services.export.completed: 6
  services.migrate.completed: 0
