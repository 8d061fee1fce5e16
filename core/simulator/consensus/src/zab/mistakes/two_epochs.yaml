version: 1
title: Zab, two_epochs
seed: 1895
until: 400ms
control: {zab: {nodes: 3, mistake: two_epochs}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 110ms, partition: [[n1, n2], [n3]]}
  - {at: 110ms, timeout: n2}
  - {at: 116ms, heal: all}
  - {at: 131ms, partition: [[n2], [n1, n3]]}
  - {at: 135ms, write: E}
  - {at: 202ms, heal: all}
