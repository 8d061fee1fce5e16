version: 1
title: The higher of two ballots leads
seed: 1
until: 60ms
control: multi_paxos
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 1ms, timeout: n3}
