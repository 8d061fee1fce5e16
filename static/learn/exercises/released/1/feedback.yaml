scenario:
  version: 1
  title: Stop the cheat
  until: 60s
  nodes: [{name: cpu}]
  workload:
    - class: gamer
      io: {every: 950ms, length: 10ms}
      tasks: [{name: G, arrival: 15s, work: 15s}]
    - class: honest
      tasks: [{name: H, arrival: 15s, work: 15s}]
    - class: editor
      io: {every: 100ms, length: 2s}
      tasks: [{name: E, arrival: 15s, work: 1s}]
  policies: {queue: {mlfq: {num_queues: 3, quantum: 1s, stay: true}}}
may: [set_queue]
inputs_max: 1
end:
  - {when: "tally.completed >= 3"}
  - when: "classes.gamer.turnaround.max >= 25"
  - {when: "classes.editor.wait.max <= 4"}
