version: 1
title: Convoy effect avoided
summary: One long task and two short ones arrive together, under shortest job first. The long one goes last, and the mean wait is 3 s where the order of arrival gives 17 s; the machine is done at the same moment.
until: 40s
nodes:
  - {name: cpu}
workload:
  - class: long
    tasks:
      - {name: P1, work: 24s}
  - class: short
    tasks:
      - {name: P2, work: 3s}
      - {name: P3, work: 3s}
policies:
  queue: sjf
expect:
  all.wait.mean: {min: 3, max: 3}
  makespan: {min: 30, max: 30}
