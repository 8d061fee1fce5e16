scenario:
  version: 1
  seed: 1
  until: 45s
  nodes: [{count: 2}]
  workload:
    - {class: requests, tasks: [{arrival: 2s, work: 15s}]}
  policies:
    client: {timeout: 20s}
    retry: {fixed: {attempts: 2, base: 0}}
  network: {latency: {fixed: 200ms}}
may: [crash, restart, isolate, heal]
inputs_max: 2
reach:
  - {when: "finished on w1 >= 1"}
  - {when: "finished on w2 >= 1"}
end:
  - {when: "clients.answered = 1"}
