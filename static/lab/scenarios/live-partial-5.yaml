version: 1
title: "Raft: partly connected, and no leader lasts"
summary: There is no pre-vote and no check of the quorum. Hunt, and one cut link turns out to be enough for leaders to change for ever.
until: 10s
control: {raft: {nodes: 5, pre_vote: false, check_quorum: false, leader_stickiness: false}}
nodes: []
network: {latency: {fixed: 5ms}}
