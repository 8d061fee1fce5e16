# Balancers and placement rules on nodes with several cores.

# The first node has less work, but two of its cores are free only at 20 s.
version: 1
title: a_wide_task_goes_where_enough_cores_are_free_first
nodes: [{cpu: 2}, {cpu: 2}]
policies: {balance: greedy}
workload:
  - {class: a, tasks: [{work: 20s}, {work: 15s}, {work: 15s}]}
  - {class: wide, tasks: [{work: 1s, cpu: 2, arrival: 1s}]}
expect:
  classes.wide.wait.max: 14
---
# The four long tasks run together, and the short one after them.
version: 1
title: max_min_does_not_take_a_wide_task_for_a_long_one
nodes: [{cpu: 4}]
policies: {binding: late, place: max_min}
workload: [{tasks: [{work: 10s}, {work: 10s}, {work: 10s}, {work: 10s}, {work: 2s, cpu: 4}]}]
expect:
  makespan: 12
