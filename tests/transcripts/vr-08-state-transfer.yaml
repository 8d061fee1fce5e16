version: 1
title: A backup asks for the operation that it missed
seed: 1
until: 120ms
control: vr
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 20ms, partition: [[n3], [others]]}
  - {at: 21ms, write: A}
  - {at: 33ms, heal: all}
  - {at: 34ms, write: B}
