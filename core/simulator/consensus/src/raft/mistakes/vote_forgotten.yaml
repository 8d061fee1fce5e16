version: 1
title: Raft, vote_forgotten
seed: 883
until: 300ms
control: {raft: {nodes: 3, mistake: vote_forgotten, pre_vote: false}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 29ms, partition: [[n1, n2], [n3]]}
  - {at: 29ms, timeout: n1}
  - {at: 35ms, heal: all}
  - {at: 40ms, partition: [[n1], [n2, n3]]}
  - {at: 98ms, crash: n2}
  - {at: 98ms, restart: n2}
