version: 1
title: The turn of a crashed node is skipped
seed: 1
until: 600ms
control: {vr: {nodes: 5}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 20ms, crash: n1}
  - {at: 20ms, crash: n2}
