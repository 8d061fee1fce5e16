version: 1
title: Random leader changes
summary: Elections, leadership transfers, membership changes and snapshots happen at random in a Raft cluster.
seed: 1
until: 6s
control: {raft: {nodes: 3}}
nodes: []
faults:
  random: {timeout: 0.5, transfer: 1, membership: 0.5, snapshot: 0.5}
  until: 4s
expect:
  control.term: {min: 2}
