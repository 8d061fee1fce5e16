version: 1
title: The leader crashes and another takes over
seed: 1
until: 800ms
control: primary_backup
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, write: A}
  - {at: 250ms, crash: n1}
  - {at: 750ms, write: B}
