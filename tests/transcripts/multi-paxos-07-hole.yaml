version: 1
title: A new leader fills a hole with a no-op
seed: 1
until: 160ms
control: multi_paxos
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 20ms, partition: [[n1], [others]]}
  - {at: 21ms, write: A}
  - {at: 33ms, heal: all}
  - {at: 34ms, write: B}
  - {at: 52ms, crash: n1}
  - {at: 60ms, timeout: n2}
