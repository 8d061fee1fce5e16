version: 1
title: Viewstamped Replication, diskless_view
seed: 2387
until: 600ms
control: {vr: {nodes: 3, mistake: diskless_view, disk: true}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 175ms, timeout: n3}
  - {at: 196ms, partition: [[n3], [n1, n2]]}
  - {at: 233ms, write: A}
  - {at: 366ms, timeout: n2}
  - {at: 377ms, partition: [[n2], [n1, n3]]}
  - {at: 413ms, crash: n1}
  - {at: 413ms, restart: n1}
  - {at: 438ms, heal: all}
  - {at: 530ms, write: C}
