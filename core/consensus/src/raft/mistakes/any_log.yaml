version: 1
title: Raft, any_log
seed: 18
until: 500ms
control: {raft: {nodes: 5, mistake: any_log}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 10ms, set_replicas: {voters: [n1], way: joint}}
