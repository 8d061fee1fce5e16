version: 1
title: "Raft: a learner counts for the majority"
summary: The learner n4 has no vote, and its acknowledgement counts towards a commit all the same. The other voters then elect a leader without that entry.
schedule:
  control: {raft: {pre_vote: false, leader_stickiness: false, mistake: learner_counted}}
  learners: 1
  steps:
    - campaign n1
    - talk n1 n3
    - write n1
    - talk n1 n4
    - campaign n3
    - talk n2 n3 n4
