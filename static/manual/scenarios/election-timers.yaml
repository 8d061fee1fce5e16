version: 1
title: Election timers
summary: Timers that expire together split the vote twice, and staggered timers then elect a leader.
until: 2s
control: {raft: {nodes: 3, pre_vote: false}}
nodes: []
network: {latency: {fixed: 10ms}}
script:
  - {at: 50ms, split_vote: all}
  - {at: 100ms, align_timers: all}
  - {at: 400ms, spread_timers: all}
expect:
  control.term: 3
