version: 1
title: Primary-backup, answer_first
seed: 129
until: 200ms
control: {primary_backup: {nodes: 4, drift: 0.25, mistake: answer_first, lease: 60ms}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 73ms, partition: [[leader], [others]]}
  - {at: 73ms, write: A}
