version: 1
title: Two gangs block each other
summary: Two jobs each need six of eight processors at once. Placed member by member, each holds four and waits for the other for ever. Admitted all or none, one runs after the other.
until: 2m
nodes:
  - {count: 4, cpu: 2}
policies: {binding: late}
batch:
  jobs:
    - {name: A, arrival: 2s, stages: [{tasks: 6, gang: 6, service: {fixed: 40s}}]}
    - {name: B, arrival: 2s, stages: [{tasks: 6, gang: 6, service: {fixed: 40s}}]}
    - {name: running, stages: [{tasks: 8, service: {uniform: {low: 3s, high: 20s}}}]}
  gangs: one_by_one
lanes:
  - "as-is"
  - "batch.gangs=backfill"
expect:
  batch.done: 1
  jobs.A.held: 4
  jobs.B.held: 4
