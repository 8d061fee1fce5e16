version: 1
title: Leader election with leases
summary: The client whose key has the lowest revision leads. A is cut off, and steps down by its own clock before the store ends its lease, so there are never two leaders.
seed: 3
store:
  control: {raft: {nodes: 3}}
  network: {latency: {uniform: {low: 5ms, high: 15ms}}}
  clients: {start: 60ms}
  recipe: {kind: election, ttl: 300ms, hold: 600ms}
  script:
    - {at: 300ms, isolate: A}
    - {at: 1s, heal: all}
