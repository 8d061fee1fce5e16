version: 1
title: Raft, early_read
seed: 202
until: 600ms
control: {raft: {pre_vote: false, leader_stickiness: false, mistake: early_read}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 372ms, timeout: n3}
  - {at: 401ms, timeout: n1}
  - {at: 420ms, timeout: n3}
  - at: 426ms
    partition:
      -
        - n2
        - n3
      -
        - n1
  - {at: 426ms, timeout: n2}
  - {at: 476ms, timeout: n3}
  - {at: 494ms, read: n3}
expect:
  control.stale_reads: {min: 1}
