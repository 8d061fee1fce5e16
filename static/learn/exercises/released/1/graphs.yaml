scenario:
  version: 1
  title: A job and a slow node
  summary: A MapReduce job runs on 6 nodes. One is much slower than the others, and no task gets a second copy.
  seed: 2
  until: 4m
  nodes: [{name: w1}, {name: w2}, {name: w3}, {name: w4, speed: 0.1}, {name: w5}, {name: w6}]
  policies: {binding: late}
  batch:
    jobs:
      - name: count
        stages:
          - {name: map, tasks: 24, service: {uniform: {low: 9s, high: 11s}}}
          - {name: reduce, tasks: 5, service: {uniform: {low: 9s, high: 11s}}}
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112]
may: [remove_node]
inputs_max: 1
reach:
  - when: "batch.done = 1 and time <= 100s"
