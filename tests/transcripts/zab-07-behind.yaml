version: 1
title: A leader that is behind takes the history of a follower
seed: 1
until: 260ms
control: zab
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 60ms, crash: n3}
  - {at: 70ms, write: A}
  - {at: 100ms, crash: n1}
  - {at: 110ms, restart: n3}
  - {at: 130ms, timeout: n3}
