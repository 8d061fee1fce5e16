version: 1
title: "Raft: one vote is counted twice"
summary: A candidate counts votes and does not note who gave them. The network duplicates one answer, and a term has two leaders.
schedule:
  control: {raft: {nodes: 5, pre_vote: false, leader_stickiness: false, mistake: vote_counted_twice}}
