version: 1
title: Zab, epoch_forgotten
seed: 3285
until: 300ms
control: {zab: {nodes: 3, mistake: epoch_forgotten}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 46ms, timeout: n1}
  - {at: 57ms, partition: [[n1], [n2, n3]]}
  - {at: 113ms, timeout: n2}
  - {at: 119ms, heal: all}
  - {at: 134ms, partition: [[n2], [n1, n3]]}
  - {at: 155ms, crash: n3}
  - {at: 155ms, restart: n3}
  - {at: 215ms, crash: n1}
  - {at: 215ms, restart: n1}
  - {at: 239ms, heal: all}
