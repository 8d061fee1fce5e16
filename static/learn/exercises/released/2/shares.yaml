version: 2
scenario:
  version: 1
  title: Finish together
  until: 60s
  nodes: [{name: cpu}]
  workload:
    - {class: A, weight: 100, tasks: [{name: A, arrival: 15s, work: 4s}]}
    - {class: B, weight: 300, tasks: [{name: B, arrival: 15s, work: 12s}]}
    - {class: C, weight: 600, tasks: [{name: C, arrival: 15s, work: 24s}]}
  policies: {queue: {round_robin: {quantum: 1s}}}
may: [set_queue]
inputs_max: 1
end:
  - when: "classes.A.turnaround.max >= 35 and classes.B.turnaround.max >= 35 and classes.C.turnaround.max >= 35"
  - {when: "tasks.interrupted <= 120"}
