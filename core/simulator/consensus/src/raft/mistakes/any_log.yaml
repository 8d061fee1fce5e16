version: 1
title: Raft, any_log
seed: 18
until: 300ms
control: {raft: {nodes: 3, mistake: any_log, pre_vote: false, leader_stickiness: false}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 10ms, timeout: n1}
  - {at: 50ms, partition: [[n1, n2], [n3]]}
  - {at: 60ms, write: A}
  - {at: 90ms, write: B}
  - {at: 130ms, crash: n1}
  - {at: 140ms, heal: all}
  - {at: 150ms, timeout: n3}
