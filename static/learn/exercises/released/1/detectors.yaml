scenario:
  version: 1
  seed: 3
  until: 70s
  nodes: [{count: 5}]
  workload:
    - {class: tasks, arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}, end: 45s}
  policies:
    balance: least_connections
    detect: {fixed_timeout: {timeout: 4s}}
  network: {latency: {exponential: {mean: 100ms}}}
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 110, 111, 112, 113]
may: [crash, restart, isolate, heal]
inputs_max: 4
reach:
  - {when: "detector.false_alarms >= 1"}
  - {when: "detector.detected >= 1"}
end:
  - {when: "exactly 0 workers down"}
  - {when: "tasks.completed = tasks.arrived"}
