version: 1
title: Raft, vote_counted_twice
seed: 602
until: 900ms
control: {raft: {nodes: 5, pre_vote: false, mistake: vote_counted_twice}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - at: 254ms
    partition:
      -
        - n5
        - n3
        - n4
      -
        - n1
        - n2
  - {at: 323ms, timeout: n4}
  - at: 468ms
    impair: {from: n1, to: all, duplicate: 0.2, delay: 80ms}
