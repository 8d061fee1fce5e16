version: 1
title: Impersonated client
summary: Roles say that only an admin may change the policy. Without tokens the attacker simply gives the admin's name.
seed: 1
threat:
  until: 300ms
  clients: [{name: A, role: admin}]
  defences: [encryption, certificates, roles]
  attacker:
    links: [{between: [A, n1], can: [forge]}]
    script:
      - {at: 20ms, tries: {forge: {of: A, command: {policy: lifo}}}}
