version: 1
title: Paxos, any_value
seed: 1
until: 200ms
control: {paxos: {mistake: any_value}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 7ms, cut: {from: n1, to: n2}}
  - {at: 7ms, cut: {from: n1, to: n3}}
  - {at: 12ms, isolate: n1}
  - {at: 20ms, timeout: n2}
  - {at: 37ms, cut: {from: n2, to: n3}}
  - {at: 45ms, heal: all}
  - {at: 45ms, isolate: n2}
  - {at: 46ms, timeout: n1}
  - {at: 60ms, timeout: n1}
