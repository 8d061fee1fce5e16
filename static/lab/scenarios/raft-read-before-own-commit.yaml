version: 1
title: "Raft: a new leader answers a read too early"
summary: Until it has committed in its own term, a new leader does not know how far the old one came. A read that it answers before then misses a completed write.
schedule:
  control: {raft: {pre_vote: false, leader_stickiness: false, mistake: early_read}}
