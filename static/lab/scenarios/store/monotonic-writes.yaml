version: 1
title: Monotonic writes
summary: "Every replica applies one log, so it has each client's writes in their order. That says nothing about reads: a client misses its own write."
seed: 2
store:
  control: {raft: {nodes: 3}}
  consistency: monotonic_writes
  clients: {operations: 15, keys: {count: 2}, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
