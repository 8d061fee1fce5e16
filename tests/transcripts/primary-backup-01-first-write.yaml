version: 1
title: The first leader commits one write
seed: 1
until: 260ms
control: primary_backup
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, write: A}
