version: 1
title: Zab, ack_before_disk
seed: 4057
until: 700ms
control: {zab: {nodes: 3, mistake: ack_before_disk}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 26ms, partition: [[n2], [n1, n3]]}
  - {at: 245ms, timeout: n1}
  - {at: 302ms, write: B}
  - {at: 303ms, timeout: n3}
  - {at: 312ms, timeout: n1}
  - {at: 341ms, crash: n3}
  - {at: 341ms, restart: n3}
  - {at: 360ms, heal: all}
  - {at: 360ms, partition: [[n2, n3], [n1]]}
