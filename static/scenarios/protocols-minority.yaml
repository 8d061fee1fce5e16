version: 1
title: Three protocols, a leader in the minority
summary: The leader is cut off with one follower, and can commit nothing. On the other side Zab elects the most advanced node and Raft the first that asks. Viewstamped Replication goes by turns, and loses a whole timeout when the turn falls on the follower that is cut off.
seed: 3
until: 4s
control: {zab: {nodes: 5}}
compare: {with: [raft, vr]}
nodes: []
network:
  latency: {uniform: {low: 4ms, high: 6ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 500ms, partition: [[leader, follower], [others]]}
  - {at: 1500ms, heal: all}
expect:
  probe.longest_outage: {min: 0.25, max: 0.4}
  probe.messages: {min: 12, max: 14}
  probe.lost: {max: 0}
