scenario:
  version: 1
  title: Five logs and no leader
  summary: A majority holds three entries of term 2. Election timers are so long that no node asks for votes by itself.
  seed: 1
  until: 40s
  control: {raft: {nodes: 5, pre_vote: false, election_timeout_min: 60s, election_timeout_max: 120s, heartbeat: 500ms}}
  logs: {n1: [1, 2, 2, 2], n2: [1, 2, 2, 2], n3: [1, 2, 2, 2], n4: [1, 1, 1, 1, 1], n5: [1, 3]}
  nodes: []
  network: {latency: {fixed: 200ms}}
may: [timeout]
inputs_max: 2
reach:
  - {when: "exactly 1 leader"}
  - {when: "log of n1 < 4 and log of n2 < 4 and log of n3 < 4"}
end:
  - {when: "control.broken = 0"}
