version: 1
title: "Zab: COMMIT-LD carries the wrong zxid"
summary: The leader tells a joining follower to commit what the follower acknowledged, not what the leader has committed. The follower delivers a transaction that no majority has.
schedule:
  control: {zab: {nodes: 5, reads: log, mistake: commit_acked}}
  steps:
    - campaign n1
    - talk n1 n2 n3
    - write n1
    - talk n1 n5
