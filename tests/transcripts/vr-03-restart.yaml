version: 1
title: A node restarts and catches up
seed: 1
until: 450ms
control: vr
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, write: A}
  - {at: 230ms, crash: n2}
  - {at: 240ms, write: B}
  - {at: 280ms, restart: n2}
