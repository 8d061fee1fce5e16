version: 1
title: Paxos, own_value
seed: 0
until: 400ms
control: {paxos: {nodes: 5, mistake: own_value}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 96ms, timeout: n4}
  - {at: 117ms, partition: [[n4], [n1, n2, n3, n5]]}
