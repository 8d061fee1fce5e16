scenario:
  version: 1
  title: A value that one acceptor holds
  summary: n1 gets its promises and accepts its own value, but its Accept messages are lost. No node tries again by itself.
  seed: 1
  until: 40s
  control: {paxos: {nodes: 3, election_timeout_min: 60s, election_timeout_max: 120s, heartbeat: 50s}}
  nodes: []
  network: {latency: {fixed: 100ms}}
  script:
    - {at: 0s, timeout: n1}
    - {at: 250ms, isolate: n1}
    - {at: 350ms, heal: all}
may: [timeout, isolate, heal]
inputs_max: 6
reach:
  - {when: "n3 leads"}
  - {when: "commit of n1 >= 1"}
never:
  - {when: "n1 leads"}
