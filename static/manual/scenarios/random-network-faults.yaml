version: 1
title: Random network faults
summary: Partitions, cut links and lossy links strike a Raft cluster at random for 4 seconds, and then it recovers.
seed: 1
until: 6s
control: {raft: {nodes: 3}}
nodes: []
network: {latency: {fixed: 5ms}, loss: 0.01}
faults:
  random: {partition: 0.5, cut: 0.5, isolate: 0.5, impair: 0.5}
  length: 500ms
  until: 4s
expect:
  exactly 1 leader: true
