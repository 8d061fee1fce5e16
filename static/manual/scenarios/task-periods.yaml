version: 1
title: Periods of tasks
summary: Under rate-monotonic scheduling, a task with a shorter period preempts one with a longer period.
nodes: [{cpu: 1}]
workload:
  - {class: logging, period: 10s, tasks: [{work: 3s}]}
  - {class: control, tasks: [{arrival: 1s, work: 1s, period: 5s}]}
policies: {queue: rate_monotonic}
script:
  - {at: 1.5s, submit: {class: control, work: 100ms, period: 1s}}
expect:
  tasks.preempted: 2
