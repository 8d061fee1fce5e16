version: 1
title: Raft, stale_ignored
until: 3s
control: {raft: {pre_vote: false, mistake: stale_ignored}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 100ms, isolate: n3}
  - {at: 1s, heal: all}
expect:
  n3 campaigns: {min: 1}
