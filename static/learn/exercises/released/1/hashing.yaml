scenario:
  version: 1
  title: Caches and a hot key
  summary: 6 caches share 50 keys on a ring. One key is far more popular than the others.
  seed: 3
  until: 2m
  nodes: [{name: cache, count: 6}]
  workload:
    - {class: requests, arrivals: {poisson: {rate: 12}}, service: {exponential: {mean: 300ms}}, keys: {count: 50, skew: 1.2}}
  policies: {queue: fcfs, balance: ring_hash}
student_seeds: [102, 103, 104, 105, 106, 107, 109, 110, 111, 112, 113, 114]
may: [set_balance]
inputs_max: 1
end:
  - when: "all.turnaround.mean < 2"
  - when: "tasks.remapped < 700"
  - when: "tasks.completed >= 1360"
