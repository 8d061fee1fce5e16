version: 1
title: Raft sandbox
summary: Five control nodes record each task in a replicated log, and three workers run the tasks. Nothing fails until you crash a node, cut a link or drop a message. This is the Raft of the paper, without PreVote or CheckQuorum, so a leader that is cut off stays a leader until it hears of a later term.
seed: 114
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
  - {count: 3, cpu: 1}
workload:
  - class: web
    arrivals: {deterministic: {every: 2s}}
    service: {uniform: {low: 2s, high: 5s}}
    start: 1s
policies:
  binding: early
  balance: least_connections
  detect: {heartbeat: 5s, timeout: 15s}
network:
  latency: {uniform: {low: 40ms, high: 65ms}}
expect:
  control.term: {min: 1, max: 1}
  tally.requeued: {max: 0}
  tally.rejected: {max: 0}
