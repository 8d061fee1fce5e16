version: 1
title: A higher ballot adopts the value of a lower one
seed: 1
until: 80ms
control: paxos
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 13ms, timeout: n3}
