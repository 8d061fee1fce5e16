version: 1
title: Zab, commit_acked
seed: 107
until: 600ms
control: {zab: {nodes: 5, mistake: commit_acked}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 117ms, write: A}
  - at: 124ms
    partition:
      -
        - leader
      -
        - others
  - {at: 128ms, heal: all}
  - at: 142ms
    partition:
      -
        - n4
        - n2
        - n1
      -
        - n3
        - n5
