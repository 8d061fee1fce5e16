version: 1
title: Raft, stale_append_cuts
seed: 1
until: 300ms
control: {raft: {pre_vote: false, leader_stickiness: false, mistake: stale_append_cuts}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 30ms, isolate: n3}
  - {at: 55ms, impair: {from: n1, to: n2, delay: 80ms}}
  - {at: 61ms, heal: all}
  - {at: 61ms, isolate: n3}
  - {at: 61ms, write: A}
  - {at: 80ms, crash: n1}
  - {at: 150ms, heal: all}
  - {at: 150ms, timeout: n2}
