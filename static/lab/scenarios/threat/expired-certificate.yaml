version: 1
title: Expired certificate
summary: No attacker is needed. All certificates were issued together and expire together, the nodes refuse one another, and the cluster is down. Rotation renews them in time.
seed: 1
threat:
  until: 750ms
  patience: 250ms
  clients: [{name: A}]
  control_nodes: 3
  defences: [certificates, tokens]
  certificate_lifetime: 400ms
  script:
    - {at: 100ms, who: A, does: {submit: {work: 80ms}}}
    - {at: 450ms, who: A, does: {submit: {work: 80ms}}}
