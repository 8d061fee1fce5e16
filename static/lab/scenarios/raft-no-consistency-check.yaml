version: 1
title: "Raft: no check of the entry before"
summary: A follower appends whatever arrives. One message overtakes another, and two logs have different entries at one place.
schedule:
  control: {raft: {pre_vote: false, leader_stickiness: false, mistake: no_consistency_check}}
