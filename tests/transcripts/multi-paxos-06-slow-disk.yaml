version: 1
title: Acknowledgements wait for the disk
seed: 1
until: 400ms
control: {multi_paxos: {sync: 8ms}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 300ms, write: A}
