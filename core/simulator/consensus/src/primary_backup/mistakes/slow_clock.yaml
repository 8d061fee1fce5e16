version: 1
title: Primary-backup, slow_clock
seed: 570
until: 1.8s
control: {primary_backup: {nodes: 3, drift: 0.25, mistake: slow_clock, lease: 60ms}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 50ms, drift: {node: n2, rate: 0.8}}
  - {at: 1.646s, drift: {node: n3, rate: 1.25}}
  - {at: 1.724s, partition: [[leader], [others]]}
