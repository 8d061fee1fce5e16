version: 1
title: Multi-Paxos, holes_ignored
seed: 1
until: 200ms
control: {multi_paxos: {mistake: holes_ignored}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 20ms, isolate: n3}
  - {at: 20ms, write: A}
  - {at: 35ms, heal: all}
  - {at: 35ms, write: B}
