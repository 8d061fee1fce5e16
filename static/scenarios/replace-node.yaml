version: 1
title: A node is replaced
summary: A worker crashes for good. A new one takes its place 5 s after it is declared dead.
seed: 1
until: 30s
nodes:
  - {count: 3}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 5}}
    service: {exponential: {mean: 500ms}}
policies:
  balance: least_connections
  detect: {heartbeat: 250ms, timeout: 1s}
  heal: {replace: {after: 5s}}
script:
  - {at: 5s, crash: w2}
lanes:
  - "heal=none"
  - "as-is"
expect:
  healing.replacements: 1
