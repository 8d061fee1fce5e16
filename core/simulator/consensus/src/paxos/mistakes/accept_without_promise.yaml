version: 1
title: Paxos, accept_without_promise
seed: 3210
until: 500ms
control: {paxos: {nodes: 5, mistake: accept_without_promise}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 337ms, timeout: n3}
  - {at: 348ms, partition: [[n3], [n1, n2, n4, n5]]}
  - {at: 411ms, partition: [[n1, n2, n5], [n3, n4]]}
  - {at: 411ms, timeout: n1}
  - {at: 417ms, heal: all}
  - {at: 422ms, partition: [[n1, n4, n5], [n2, n3]]}
  - {at: 427ms, heal: all}
  - {at: 432ms, partition: [[n1], [n2, n3, n4, n5]]}
  - {at: 458ms, timeout: n3}
