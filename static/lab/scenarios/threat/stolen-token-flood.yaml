version: 1
title: Stolen token floods the cluster
summary: Roles let a user submit, so the attacker fills every worker with a stolen token. A quota does not stop the forgery, but it leaves room for B's task.
seed: 1
threat:
  until: 600ms
  patience: 250ms
  clients: [{name: A}, {name: B}]
  workers: 2
  defences: [encryption, certificates, tokens, roles]
  script:
    - {at: 280ms, who: B, does: {submit: {work: 100ms}}}
  attacker:
    links: [{between: [A, n1], can: [forge]}]
    stolen_tokens: [A]
    script:
      - {at: 0ms, tries: {forge: {of: A, command: {submit: {work: 10s}}}}, times: 2, every: 200ms}
