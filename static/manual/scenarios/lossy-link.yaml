version: 1
title: A lossy link
summary: The link from the leader to one follower loses, duplicates and delays messages, until that follower starts an election.
seed: 1
until: 4s
control: {raft: {nodes: 3, pre_vote: false}}
nodes: []
script:
  - {at: 0s, timeout: n1}
  - {at: 1s, impair: {from: n1, to: n2, loss: 0.8, duplicate: 0.1, delay: 50ms}}
  - {at: 3s, heal: all}
expect:
  control.term: {min: 2}
