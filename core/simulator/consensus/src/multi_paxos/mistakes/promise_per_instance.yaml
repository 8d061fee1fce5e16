version: 1
title: Multi-Paxos, promise_per_instance
seed: 2203
until: 200ms
control: {multi_paxos: {nodes: 3, mistake: promise_per_instance}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 51ms, timeout: n2}
  - {at: 93ms, partition: [[n1, n3], [n2]]}
  - {at: 123ms, timeout: n3}
  - {at: 135ms, heal: all}
  - {at: 137ms, write: E}
  - {at: 143ms, write: F}
