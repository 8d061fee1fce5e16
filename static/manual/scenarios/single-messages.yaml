version: 1
title: Dropping and holding messages
summary: One vote request is dropped and the other is held, so the election ends only after that one is delivered.
until: 110ms
control: {raft: {nodes: 3, pre_vote: false}}
nodes: []
network: {latency: {fixed: 10ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 5ms, drop: 1}
  - {at: 5ms, hold: 2}
  - {at: 80ms, deliver: 2}
expect:
  n1 leads: true
