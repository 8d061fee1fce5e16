# Policies that decide by how far running tasks have come.

version: 1
title: a_tier_leaves_out_the_work_that_is_done
nodes: [{count: 2}]
policies: {balance: greedy, client: {timeout: 500s}}
workload: [{class: a, threads: 1, tasks: [{work: 100s}, {work: 60s, arrival: 98s},
        {work: 1s, arrival: 99s}]}]
expect:
  all.wait.max: 1
---
# At 20 s, the slowed node has 8 s of work left, and the other 4 s.
version: 1
title: greedy_sees_that_a_slowed_node_is_behind
nodes: [{name: a}, {name: b}]
policies: {balance: greedy}
script: [{at: 0s, slow: {node: a, factor: 0.1}}]
workload: [{tasks: [{work: 10s}, {work: 24s}, {work: 1s, arrival: 20s}]}]
expect:
  all.wait.max: 4
---
# Each message takes 1 s. The last task is assigned at 102.5 s, just after the first has ended.
version: 1
title: greedy_does_not_count_a_task_whose_report_is_on_its_way
nodes: [{count: 2}]
network: {latency: {fixed: 1s}}
policies: {balance: greedy}
workload:
  - {class: early, tasks: [{work: 100s}, {work: 60s, arrival: 90s}]}
  - {class: last, tasks: [{work: 1s, arrival: 101.5s}]}
expect:
  classes.last.turnaround.max: 4
---
version: 1
title: srtf_spares_a_task_that_is_nearly_done_after_a_switch
nodes: [{}]
policies: {binding: late}
script: [{at: 90s, set_queue: srtf}]
workload: [{tasks: [{work: 100s}, {work: 50s, arrival: 1s}]}]
expect:
  tally.preempted: 0
---
# The burst has 1 s left when the task of 5 s arrives.
version: 1
title: srtf_spares_a_burst_that_is_nearly_done
nodes: [{}]
policies: {binding: late, queue: {srtf: {next_burst: true}}}
workload: [{tasks: [{work: 20s, io: {every: 10s, length: 10s}}, {work: 5s, arrival: 9s}]}]
expect:
  tally.preempted: 0
