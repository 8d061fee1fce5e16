version: 1
title: A leader without followers looks again
seed: 1
until: 420ms
control: zab
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 60ms, crash: n2}
  - {at: 60ms, crash: n3}
