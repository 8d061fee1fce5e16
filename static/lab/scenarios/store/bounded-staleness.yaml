version: 1
title: Bounded staleness
summary: The leader stamps the log with the time, and a replica answers only if it is at most 50 ms behind. Reads are stale within that bound, so the history is not linearizable.
seed: 1
store:
  control: {raft: {nodes: 3}}
  consistency: bounded_staleness
  staleness: 50ms
  clients: {operations: 15, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
