version: 1
title: All four session guarantees
summary: Each client reads its own writes and never loses what it has read, and writes keep their order. Each session makes sense alone; together they have no sequential order.
seed: 19
store:
  control: {raft: {nodes: 3}}
  consistency: session
  clients: {operations: 16, mix: {read: 1, write: 1}, keys: {count: 2}, start: 60ms}
  script:
    - {at: 60ms, slow: {from: n1, to: n3, by: 60ms}}
    - {at: 400ms, heal: all}
