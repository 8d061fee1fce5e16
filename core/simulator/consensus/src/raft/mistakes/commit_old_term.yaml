version: 1
title: Raft, commit_old_term
seed: 5
until: 600ms
control: {raft: {nodes: 5, mistake: commit_old_term, pre_vote: false, append_entries_max: 1}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 23ms, timeout: n5}
  - {at: 33ms, timeout: n4}
  - {at: 39ms, timeout: n3}
  - {at: 52ms, partition: [[n1, n2, n5], [n3, n4]]}
  - {at: 60ms, timeout: n5}
  - {at: 83ms, timeout: n1}
  - {at: 194ms, heal: all}
  - {at: 282ms, timeout: n5}
  - {at: 314ms, partition: [[n1, n3, n4], [n2, n5]]}
