version: 1
title: A leader that was cut off gives up its open write
seed: 1
until: 900ms
control: primary_backup
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, partition: [[n1], [others]]}
  - {at: 210ms, write: A}
  - {at: 700ms, write: B}
  - {at: 740ms, heal: all}
