version: 1
title: Linearizable
summary: Every operation goes through the leader of a Raft log. Although one follower lags, one order that keeps real time explains all reads, writes and compare-and-sets.
seed: 1
store:
  control: {raft: {nodes: 3}}
  consistency: linearizable
  clients: {operations: 15, mix: {read: 3, write: 2, cas: 1}, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
