version: 1
title: Replacing a member
summary: A new control node joins as a learner and is promoted, and then an old one is removed.
until: 4s
control: {raft: {nodes: 3}}
nodes: []
script:
  - {at: 0s, timeout: n1}
  - {at: 1s, add_learner: n4}
  - {at: 2s, promote: n4}
  - {at: 3s, remove_member: n3}
  - {at: 3.5s, read_as: {node: n1, way: read_index}}
expect:
  commit of n4 >= 4: true
