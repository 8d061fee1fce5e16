version: 1
title: Edited audit log
summary: The attacker is inside n1 and erases the record of a drain. A plain log shows no trace of that; a hash chain would not lead to the hash that the auditor keeps.
seed: 1
threat:
  until: 400ms
  clients: [{name: A, role: admin}]
  defences: [encryption, certificates, tokens, roles, signatures]
  script:
    - {at: 0ms, who: A, does: {drain: w1}}
    - {at: 180ms, who: A, does: {policy: lifo}}
  attacker:
    captured: [n1]
    script:
      - {at: 280ms, tries: {erase: {of: n1, entry: 1}}}
