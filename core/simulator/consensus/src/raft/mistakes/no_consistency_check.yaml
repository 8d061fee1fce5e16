version: 1
title: Raft, no_consistency_check
seed: 5
until: 600ms
control: {raft: {mistake: no_consistency_check}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - at: 217ms
    set_replicas:
      voters:
        - n1
        - n3
      way: joint
  - at: 442ms
    set_replicas:
      voters:
        - n1
        - n2
      way: joint
