version: 1
title: Zab, no_truncation
seed: 27
until: 800ms
control: {zab: {mistake: no_truncation}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - at: 274ms
    partition:
      -
        - leader
      -
        - others
  - {at: 274ms, write: C}
  - {at: 583ms, heal: all}
  - {at: 708ms, write: J}
