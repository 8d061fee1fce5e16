version: 1
title: Paxos, promise_forgotten
seed: 8676
until: 900ms
control: {paxos: {nodes: 3, mistake: promise_forgotten, sync: 3ms}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 173ms, crash: n1}
  - {at: 173ms, restart: n1}
  - {at: 214ms, partition: [[leader], [others]]}
  - {at: 285ms, crash: n1}
  - {at: 285ms, restart: n1}
  - {at: 327ms, timeout: n3}
  - {at: 402ms, write: G}
  - {at: 424ms, write: H}
  - {at: 445ms, partition: [[n1, n2], [n3]]}
  - {at: 499ms, crash: n1}
  - {at: 499ms, restart: n1}
  - {at: 783ms, heal: all}
