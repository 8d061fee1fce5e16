version: 1
title: Forged heartbeat of a dead worker
summary: w1 crashes, and the attacker goes on sending heartbeats in its name, so its task never moves to w2. The links are encrypted, but without certificates a session can be opened under any name.
seed: 1
threat:
  until: 800ms
  clients: [{name: A}]
  workers: 2
  defences: [encryption, tokens]
  script:
    - {at: 0ms, who: A, does: {submit: {work: 300ms}}}
    - {at: 220ms, who: w1, does: crash}
  attacker:
    links: [{between: [w1, n1], can: [forge]}]
    script:
      - {at: 280ms, tries: {heartbeat: w1}, times: 3, every: 200ms}
