version: 1
title: Writes that wait share a decree
seed: 1
until: 140ms
control: paxos
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 50ms, write: A}
  - {at: 52ms, write: B}
  - {at: 54ms, write: C}
