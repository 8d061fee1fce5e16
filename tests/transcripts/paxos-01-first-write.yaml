version: 1
title: The first leader commits one write
seed: 1
until: 260ms
control: paxos
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 200ms, write: A}
