version: 1
title: Multi-Paxos, no_adoption
seed: 316
until: 1.7s
control: {multi_paxos: {nodes: 3, mistake: no_adoption}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 787ms, write: H}
  - {at: 794ms, partition: [[n1, n3], [n2]]}
  - {at: 860ms, drift: {node: n1, rate: 0.8}}
  - {at: 1.182s, write: M}
  - {at: 1.191s, crash: n2}
  - {at: 1.191s, restart: n2}
  - {at: 1.463s, heal: all}
