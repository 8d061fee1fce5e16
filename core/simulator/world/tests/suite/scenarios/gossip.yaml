# The gossip detector across a partition.

version: 1
title: a_partition_heals_after_both_sides_have_forgotten_each_other
until: 200s
nodes: [{count: 4}]
policies: {detect: gossip}
workload: [{class: r, start: 150s, arrivals: {deterministic: {every: 1s}}, limit: 4, service: 1s}]
script: [{at: 10s, isolate: w1}, {at: 100s, heal: all}]
expect:
  workers.w1.finished: 1
---
version: 1
title: a_new_member_does_not_revive_a_forgotten_one
until: 150s
nodes: [{count: 4}]
policies: {detect: gossip}
script: [{at: 10s, isolate: w1}, {at: 100s, add_node: {cpu: 1}}]
expect:
  detector.false_alarms: 1
