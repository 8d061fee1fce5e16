version: 2
scenario:
  version: 1
  title: Find the time slice
  until: 60s
  nodes: [{name: cpu}]
  workload:
    - class: tasks
      tasks:
        - {name: A, arrival: 15s, work: 8s}
        - {name: B, arrival: 15s, work: 8s}
        - {name: C, arrival: 15s, work: 8s}
        - {name: D, arrival: 15s, work: 8s}
        - {name: E, arrival: 15s, work: 8s}
  policies: {queue: fcfs}
may: [set_queue]
inputs_max: 1
end:
  - {when: "tally.completed >= 5"}
  - {when: "all.response.max <= 10"}
  - {when: "tasks.interrupted <= 20"}
