version: 1
title: Multi-Paxos, commit_any_ballot
seed: 45
until: 800ms
control: {multi_paxos: {nodes: 3, mistake: commit_any_ballot}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 292ms, partition: [[n2, n3], [n1]]}
  - {at: 472ms, write: F}
  - {at: 694ms, write: H}
  - {at: 737ms, heal: all}
