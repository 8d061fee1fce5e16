scenario:
  version: 1
  title: Short tasks behind a long one
  until: 65s
  nodes: [{name: cpu}]
  workload:
    - class: tasks
      tasks:
        - {name: A, arrival: 15s, work: 30s}
        - {name: B, arrival: 20s, work: 6s}
        - {name: C, arrival: 21s, work: 3s}
        - {name: D, arrival: 22s, work: 1s}
        - {name: E, arrival: 27s, work: 4s}
        - {name: F, arrival: 36s, work: 1s}
  policies: {queue: fcfs}
may: [set_queue]
inputs_max: 1
end:
  - {when: "tally.completed >= 6"}
  - {when: "all.wait.mean <= 4"}
