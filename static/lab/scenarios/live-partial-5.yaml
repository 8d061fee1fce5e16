version: 1
title: "Raft: partly connected, and no leader lasts"
summary: There is no pre-vote and no quorum check. A hunt shows that one node that can send but not receive makes leaders change for ever.
until: 10s
control: {raft: {nodes: 5, pre_vote: false, check_quorum: false, leader_stickiness: false}}
nodes: []
network: {latency: {fixed: 5ms}}
