version: 1
title: Eavesdropped token
summary: A bearer token works for any sender that has it. The attacker reads one on a link that is not encrypted, and cancels its owner's task.
seed: 1
threat:
  until: 400ms
  clients: [{name: A}]
  defences: [certificates, tokens, roles]
  script:
    - {at: 20ms, who: A, does: {submit: {work: 1s}}}
  attacker:
    links: [{between: [A, n1], can: [read, forge]}]
    script:
      - {at: 200ms, tries: {forge: {of: A, command: {cancel: 1}}}}
