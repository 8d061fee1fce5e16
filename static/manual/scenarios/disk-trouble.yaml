version: 1
title: A slow disk and a full disk
summary: Commits wait for a slow follower while the other follower's disk is full, and the leader takes a snapshot meanwhile.
until: 4s
control: {raft: {nodes: 3}}
nodes: [{count: 2}]
workload:
  - {arrivals: {deterministic: {every: 200ms}}, service: {fixed: 100ms}, limit: 15}
script:
  - {at: 0s, timeout: n1}
  - {at: 500ms, slow_disk: {node: n2, sync: 40ms}}
  - {at: 500ms, slow: {node: n2, delay: 5ms}}
  - {at: 1s, fill_disk: n3}
  - {at: 2s, snapshot: n1}
  - {at: 2.5s, free_disk: n3}
expect:
  all.response.max: {min: 0.08}
