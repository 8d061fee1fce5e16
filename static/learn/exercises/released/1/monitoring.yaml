scenario:
  version: 1
  title: On call
  summary: Workers turn slow, some for a moment and some for good. A worker that is declared dead is restarted.
  seed: 1
  until: 110s
  nodes: [{count: 4}]
  workload:
    - {class: requests, arrivals: {deterministic: {every: 200ms}}, service: {fixed: 300ms}}
  policies:
    client: {timeout: 2s}
    detect: {heartbeat: 250ms, timeout: 1s}
    heal: {restart: {base: 2s}}
  alarms:
    - {name: ManyErrors, metric: error_ratio, above: 0.1, over: 3s}
  script:
    - {at: 5s, slow: {node: w3, factor: 0.1}}
    - {at: 9s, slow: {node: w3, factor: 1}}
    - {at: 25s, slow: {node: w1, factor: 0.1}}
    - {at: 55s, slow: {node: w2, factor: 0.1}}
    - {at: 59s, slow: {node: w2, factor: 1}}
    - {at: 70s, slow: {node: w4, factor: 0.1}}
may: [crash]
inputs_max: 2
reach:
  - {when: "healing.restarts >= 1"}
  - {when: "healing.restarts >= 2"}
never:
  - {when: "clients.failed > 70"}
end:
  - {when: "clients.time_since_outage >= 5"}
