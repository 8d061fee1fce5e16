version: 1
title: Submitting tasks from the script
summary: An urgent task is submitted at 2 seconds and preempts a backup.
nodes: [{cpu: 2, memory: 8, disk: 100}]
workload:
  - {class: jobs, priority: 5, disk: 80, tasks: [{name: backup, work: 10s}]}
policies:
  queue: {priority: {preemptive: true}}
script:
  - at: 2s
    submit: {class: jobs, work: 1s, priority: 1, cpu: 2, memory: 4, disk: 40, deadline: 3s}
expect:
  tasks.preempted: 1
