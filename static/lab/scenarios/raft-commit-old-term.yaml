version: 1
title: "Raft: an old entry is committed by counting"
summary: An entry of an earlier term can be replaced even when a majority has it. A leader that commits it by counting replicas can be followed by one that lacks it (the Raft paper, figure 8).
schedule:
  control: {raft: {pre_vote: false, leader_stickiness: false, append_entries_max: 1, mistake: commit_old_term}}
  steps:
    - campaign n3
    - talk n1 n3
    - campaign n1
    - exchange request_vote n1 n3
    - campaign n3
    - exchange request_vote n3 n2 2
    - exchange append n1 n3
    - exchange append n1 n2
    - campaign n1
    - exchange request_vote n1 n2 2
    - exchange append n1 n2
    - exchange append n1 n2
    - exchange append n1 n2
    - exchange append n1 n3
    - campaign n3
    - exchange request_vote n3 n2 2
