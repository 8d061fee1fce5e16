scenario:
  version: 1
  seed: 1
  until: 40s
  control: {primary_backup: {lease: 4s, drift: 0}}
  compare: {probe: 0s}
  nodes: []
  network: {latency: {fixed: 50ms}}
  script:
    - {at: 0s, drift: {node: n1, rate: 0.5}}
may: [crash, restart, isolate, heal]
inputs_max: 2
reach:
  - {when: "two leaders"}
end:
  - {when: "exactly 1 leader"}
