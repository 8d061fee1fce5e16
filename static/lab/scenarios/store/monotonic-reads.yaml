version: 1
title: Monotonic reads
summary: A replica answers once it has what the client has read before. The client's own writes do not count, and it fails to read one of them.
seed: 1
store:
  control: {raft: {nodes: 3}}
  consistency: monotonic_reads
  clients: {operations: 15, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
