version: 1
title: Primary-backup, view_unacked
seed: 8
until: 200ms
control: {primary_backup: {nodes: 5, drift: 0.25, mistake: view_unacked, lease: 60ms}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 15ms, partition: [[leader], [others]]}
  - {at: 15ms, write: A}
