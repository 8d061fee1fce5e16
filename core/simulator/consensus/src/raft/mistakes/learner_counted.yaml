version: 1
title: Raft, learner_counted
seed: 78
until: 1s
control: {raft: {mistake: learner_counted}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 50ms, add_learner: n4}
  - at: 457ms
    partition:
      -
        - n3
      -
        - n2
        - n1
        - n4
  - {at: 487ms, write: A}
  - {at: 492ms, crash: n2}
  - {at: 520ms, pause: n1}
  - {at: 521ms, restart: n2}
  - {at: 631ms, heal: all}
