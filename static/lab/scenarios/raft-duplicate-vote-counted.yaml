version: 1
title: "Raft: one vote is counted twice"
summary: A candidate counts votes and does not note who gave them. The network duplicates one message, and a term has two leaders.
schedule:
  control: {raft: {nodes: 5, pre_vote: false, leader_stickiness: false, mistake: vote_counted_twice}}
  steps:
    - campaign n1
    - talk n1 n2 n5
    - campaign n4
    - duplicate request_vote n4 n3
    - talk n2 n3 n4
