version: 1
title: A grey node is ejected
summary: A worker turns ten times slower and still sends its heartbeats. Three timeouts in a row eject it.
seed: 1
until: 30s
nodes:
  - {count: 4}
workload:
  - class: requests
    arrivals: {poisson: {rate: 6}}
    service: {fixed: 200ms}
policies:
  client: {timeout: 1s}
  detect: {heartbeat: 250ms, timeout: 1s}
  heal: {consecutive_errors: {errors: 3, max_percent: 25}}
script:
  - {at: 3s, slow: {node: w2, factor: 0.1}}
lanes:
  - "heal=none"
  - "as-is"
expect:
  healing.ejections: 1
  clients.failed: {max: 6}
