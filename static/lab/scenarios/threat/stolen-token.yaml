version: 1
title: Stolen token drains the cluster
summary: The attacker has the token of an ordinary user. Without roles that is enough to drain every worker, and B's task finds no place.
seed: 1
threat:
  until: 600ms
  patience: 250ms
  clients: [{name: A}, {name: B}]
  workers: 2
  defences: [encryption, certificates, tokens, quotas]
  script:
    - {at: 280ms, who: B, does: {submit: {work: 100ms}}}
  attacker:
    links: [{between: [A, n1], can: [forge]}]
    stolen_tokens: [A]
    script:
      - {at: 0ms, tries: {forge: {of: A, command: {drain: w1}}}}
      - {at: 200ms, tries: {forge: {of: A, command: {drain: w2}}}}
