version: 1
title: Raft, vote_twice
seed: 48
until: 200ms
control: {raft: {nodes: 5, mistake: vote_twice}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 20ms, timeout: n1}
  - {at: 21ms, timeout: n2}
