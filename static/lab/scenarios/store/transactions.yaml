version: 1
title: Transactions
summary: Each transaction reads one key and writes one in a single revision of the log. The leader crashes in between, and one order still explains every answer.
seed: 1
store:
  control: {raft: {nodes: 3}}
  clients: {operations: 12, mix: {transaction: 1}, keys: {count: 2}, start: 60ms, timeout: 300ms}
  script:
    - {at: 120ms, crash: leader}
