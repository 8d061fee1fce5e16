version: 1
title: A live cluster
summary: Five control nodes agree on each task with Raft, and their leader deals the tasks out to three workers in turn. Tasks take about 2 s, but some take far longer, so queues form. The first leader crashes at 8 s, and new tasks wait until the next one is elected.
seed: 760
until: 10m
control:
  raft:
    nodes: 5
    election_timeout_min: 2s
    election_timeout_max: 4s
    heartbeat: 800ms
    pre_vote: false
    check_quorum: false
    leader_stickiness: false
    pipelining: false
nodes:
  - {count: 3}
workload:
  - class: tasks
    arrivals: {uniform: {low: 800ms, high: 1400ms}}
    service: {lognormal: {mean: 2200ms, sigma: 0.6}}
    start: 3s
policies:
  binding: early
  balance: round_robin
  detect: {heartbeat: 2s, timeout: 6s}
network:
  latency: {uniform: {low: 40ms, high: 65ms}}
script:
  - {at: 8s, crash: leader}
  - {at: 12s, restart: n3}
expect:
  control.term: {min: 2, max: 2}
  tally.requeued: {max: 0}
  tally.rejected: {max: 0}
