version: 1
title: Raft, commit_unmatched
seed: 1
until: 200ms
control: {raft: {pre_vote: false, leader_stickiness: false, mistake: commit_unmatched}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 50ms, partition: [[n1], [n2, n3]]}
  - {at: 50ms, write: A}
  - {at: 60ms, timeout: n2}
  - {at: 90ms, heal: all}
