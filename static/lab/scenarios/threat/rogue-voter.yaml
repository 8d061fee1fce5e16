version: 1
title: Rogue control node votes twice
summary: Every defence is on. n1 and n2 campaign in the same term, and the captured n3 gives each a vote with a valid signature. Raft survives nodes that crash, not nodes that lie.
seed: 1
threat:
  until: 300ms
  control_nodes: 3
  defences: [encryption, certificates, rotation, tokens, roles, quotas, signatures, audit_chain]
  script:
    - {at: 0ms, who: n2, does: campaign}
  attacker:
    captured: [n3]
    script:
      - {at: 0ms, tries: {vote_twice: n3}}
