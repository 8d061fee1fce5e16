version: 1
title: Tasks with I/O and estimates
summary: Tasks release the CPU during I/O, and shortest job first orders them by their estimates.
nodes: [{cpu: 1, disk: 100}]
workload:
  - tasks:
      - {name: copy, class: io-bound, work: 3s, estimate: 2s, disk: 40, io: {every: 1s, length: 2s}}
      - {name: compile, class: cpu-bound, work: 2s, estimate: 3s}
policies: {queue: sjf, predict: estimate}
script:
  - {at: 1s, submit: {class: io-bound, work: 2s, estimate: 1s, io: {every: 500ms, length: 1s}}}
expect:
  tasks.completed: 3
