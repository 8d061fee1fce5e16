scenario:
  version: 1
  title: Primaries by turns
  summary: Five nodes run Viewstamped Replication. n1 is the primary of view 0.
  seed: 1
  until: 40s
  control: {vr: {nodes: 5, election_timeout_min: 1s, election_timeout_max: 2s, heartbeat: 250ms}}
  nodes: []
  network: {latency: {fixed: 50ms}}
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [crash]
inputs_max: 2
reach:
  - {when: "n3 leads"}
never:
  - {when: "n2 leads"}
