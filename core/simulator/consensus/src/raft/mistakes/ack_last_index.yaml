version: 1
title: Raft, ack_last_index
seed: 1
until: 200ms
control: {raft: {pre_vote: false, leader_stickiness: false, mistake: ack_last_index}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 50ms, partition: [[n1], [n2, n3]]}
  - {at: 50ms, write: A}
  - {at: 60ms, timeout: n2}
  - {at: 67ms, cut: {from: n2, to: n3}}
  - {at: 90ms, heal: all}
  - {at: 90ms, isolate: n3}
  - {at: 140ms, crash: n2}
  - {at: 150ms, heal: all}
  - {at: 150ms, timeout: n1}
