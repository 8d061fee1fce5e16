version: 1
title: Raft, one_majority
seed: 446
until: 500ms
control: {raft: {nodes: 5, mistake: one_majority, leader_stickiness: false}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 299ms, partition: [[leader], [others]]}
  - {at: 332ms, set_replicas: {voters: [n5], way: joint}}
