version: 1
title: Viewstamped Replication, longest_log
seed: 485
until: 900ms
control: {vr: {nodes: 3, mistake: longest_log}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 6ms, timeout: n2}
  - {at: 603ms, partition: [[n2], [n1, n3]]}
  - {at: 653ms, write: C}
  - {at: 768ms, heal: all}
  - {at: 778ms, write: D}
  - {at: 793ms, timeout: n2}
