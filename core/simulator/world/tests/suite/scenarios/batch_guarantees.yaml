# The reservations of batch jobs, and the shares of their queues.

# At 76 s, the first task has done 304 s of work, and the second 71 s.
version: 1
title: reclaiming_loses_the_least_work
nodes: [{name: fast, speed: 4}, {}]
policies: {binding: late}
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: i, queue: a, stages: [{tasks: 1, service: {fixed: 500s},
        checkpoint: {every: 100s, cost: 0s}}]}
    - {name: j, queue: a, arrival: 5s, stages: [{tasks: 1, service: {fixed: 500s},
        checkpoint: {every: 100s, cost: 0s}}]}
    - {name: k, queue: b, arrival: 76s, stages: [{tasks: 1, service: {fixed: 10s}}]}
expect:
  batch.wasted: 1
---
# At 50 s, the first task has done 10 s + 4 s of work, and the second 45 s.
version: 1
title: reclaiming_sees_that_a_slowed_task_has_done_less
nodes: [{name: slowed}, {}]
policies: {binding: late}
script: [{at: 10s, slow: {node: slowed, factor: 0.1}}]
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: i, queue: a, stages: [{tasks: 1, service: {fixed: 500s}}]}
    - {name: j, queue: a, arrival: 5s, stages: [{tasks: 1, service: {fixed: 500s}}]}
    - {name: k, queue: b, arrival: 50s, stages: [{tasks: 1, service: {fixed: 10s}}]}
expect:
  batch.wasted: 50
---
version: 1
title: a_fetch_that_outlasts_the_gap_is_not_backfilled
nodes: [{count: 2}]
network: {bandwidth: 1}
policies: {binding: late}
batch:
  jobs:
    - {name: first, stages: [{tasks: 1, service: {fixed: 30s}}]}
    - {name: gang, arrival: 1s, stages: [{tasks: 2, gang: 2, service: {fixed: 10s}}]}
    - {name: small, arrival: 2s, stages: [{tasks: 3, service: {fixed: 5s},
        input: {size: 100, replicas: 1}}]}
expect:
  jobs.gang.wait: 29
---
# The two small tasks would lose 8 s each, and the wide one 2 × 5 s.
version: 1
title: reclaiming_takes_the_node_that_loses_the_least_in_total
nodes: [{count: 2, cpu: 2}]
policies: {binding: late}
workload: [{tasks: [{work: 5s, cpu: 2}]}]
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: small, queue: b, arrival: 2s, stages: [{tasks: 2, service: {fixed: 500s}}]}
    - {name: wide, queue: b, arrival: 5s, stages: [{tasks: 1, cpu: 2, service: {fixed: 500s}}]}
    - {name: ja, queue: a, arrival: 10s, stages: [{tasks: 1, cpu: 2, service: {fixed: 10s}}]}
expect:
  batch.wasted: 10
---
# The task waits for the large node, which has an idle processor. The job reclaims the small one.
version: 1
title: reclaiming_avoids_the_node_that_a_task_waits_for
nodes: [{cpu: 3}, {cpu: 2}]
policies: {binding: late}
workload: [{class: wide, tasks: [{work: 5s, cpu: 3, arrival: 2s}]}]
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: first, queue: b, stages: [{tasks: 1, cpu: 2, service: {fixed: 5s}}]}
    - {name: jb, queue: b, stages: [{tasks: 1, cpu: 2, service: {fixed: 500s}}]}
    - {name: ja, queue: a, arrival: 3s, stages: [{tasks: 1, service: {fixed: 100s}}]}
expect:
  classes.wide.response.max: 3
  jobs.ja.wait: 0
---
# The later job fits on the small node, but the `max` does not admit both.
version: 1
title: a_job_that_waits_for_a_node_keeps_its_share_of_a_max
nodes: [{cpu: 6}, {cpu: 2}]
policies: {binding: late}
batch:
  queues: [{name: p, max: 0.5}, {name: b}]
  jobs:
    - {name: first, queue: b, stages: [{tasks: 1, cpu: 6, service: {fixed: 5s}}]}
    - {name: wide, queue: p, arrival: 1s, stages: [{tasks: 1, cpu: 4, service: {fixed: 10s}}]}
    - {name: later, queue: p, arrival: 2s, stages: [{tasks: 1, service: {fixed: 500s}}]}
expect:
  jobs.wide.wait: 4
---
version: 1
title: a_job_that_waits_at_a_max_keeps_its_node
nodes: [{name: big, cpu: 4}, {name: small, cpu: 2}]
policies: {binding: late}
batch:
  queues: [{name: x, max: 0.84}]
  jobs:
  - {name: j0, queue: x, stages: [{tasks: 1, service: {fixed: 10s}}]}
  - {name: j1, queue: x, stages: [{tasks: 1, service: {fixed: 10s}}]}
  - {name: wide, queue: x, arrival: 2s, stages: [{tasks: 1, cpu: 4, service: {fixed: 60s}}]}
  - {name: late, queue: x, arrival: 3s, stages: [{tasks: 1, service: {fixed: 1000s}}]}
expect:
  jobs.wide.wait: 8
---
version: 1
title: a_gang_leaves_the_node_for_which_a_placement_policy_waits
nodes: [{name: fast, cpu: 2, speed: 10}, {name: slow, cpu: 2}]
policies: {binding: late, place: min_min}
workload:
- {class: h, tasks: [{work: 100s}, {work: 1000s, cpu: 2, arrival: 1s}]}
batch:
  jobs:
    - {name: j, arrival: 2s, stages: [{tasks: 3, gang: 3, service: {fixed: 5000s}}]}
expect:
  classes.h.wait.max: 9
---
# The job `young` loses 120 s on its node. The other node needs only `old`, which loses 180 s.
version: 1
title: reclaiming_compares_nodes_by_the_victims_that_are_needed
nodes: [{name: v, cpu: 3}, {name: u, cpu: 4}]
policies: {binding: late}
batch:
  reclaim: true
  queues: [{name: a}, {name: b}]
  jobs:
    - {name: small, queue: b, stages: [{tasks: 1, cpu: 1, service: {fixed: 500s}}]}
    - {name: old, queue: b, arrival: 40s, stages: [{tasks: 1, cpu: 3, service: {fixed: 500s}}]}
    - {name: young, queue: b, arrival: 60s, stages: [{tasks: 1, cpu: 3, service: {fixed: 500s}}]}
    - {name: claim, queue: a, arrival: 100s, stages: [{tasks: 1, cpu: 3, service: {fixed: 10s}}]}
expect:
  batch.wasted: 120
