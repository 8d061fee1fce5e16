version: 1
title: "Raft: a candidate is locked out"
summary: Heartbeats of an old term get no answer. A hunt shows that a node that was cut off comes back with a higher term and never rejoins, although the network has healed.
until: 6s
control: {raft: {pre_vote: false, mistake: stale_ignored}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 3s, heal: all}
