version: 1
title: Read your writes
summary: "A replica answers once it has the client's last write. Nothing protects what the client has only read: a later read returns an older value, which breaks monotonic reads."
seed: 1
store:
  control: {raft: {nodes: 3}}
  consistency: read_your_writes
  clients: {operations: 15, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
