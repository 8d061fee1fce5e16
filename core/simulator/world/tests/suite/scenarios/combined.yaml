# Combined features, in scenarios that are small enough to work out on paper.

# From 4 s on, at half speed and shortest first, the requests end at 6, 10 and 16 s.
version: 1
title: start_up_cpu_limit_and_shortest_first
until: 20s
nodes: [{cpu: 2}]
policies: {queue: sjf}
services: [{name: web, limits: {cpu: 0.5}, start: 4s}]
workload: [{class: a, tasks: [{work: 3s}, {work: 1s}, {work: 2s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  makespan: 16
  all.wait.mean: 6.6666567..6.6666766  # 20 / 3
---
# `b` needs 3 / 0.75 = 4 s. By then `a` has done 1 s, and it does the other 2 s alone.
version: 1
title: services_share_a_processor_by_their_requests_and_one_misses_its_deadline
until: 10s
nodes: [{cpu: 1}]
services: [{name: x, requests: {cpu: 0.25}}, {name: y, requests: {cpu: 0.75}}]
autoscale:
  services: [{service: x, class: a, max: 1, target: 70}, {service: y, class: b, max: 1, target: 70}]
workload:
  - {class: a, deadline: 5s, tasks: [{work: 3s}]}
  - {class: b, deadline: 5s, tasks: [{work: 3s}]}
expect:
  classes.a.turnaround.max: 6
  classes.b.turnaround.max: 4
  missed: 1
---
# The slices begin at 0, 1.5, 3 and 4.5 s, so the requests wait 2 and 3.5 s.
version: 1
title: context_switches_in_a_replica_on_a_slow_node
until: 10s
nodes: [{speed: 0.5}]
services: [{name: web, requests: {cpu: 1}}]
policies: {queue: {round_robin: {quantum: 1s, context_switch: 500ms}}}
workload: [{class: a, tasks: [{work: 1s}, {work: 1s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  all.wait.mean: 2.75
  all.response.max: 1.5
  makespan: 5.5
---
# Each replica runs 1 request and lets 1 wait. The plain task has a queue of its own.
version: 1
title: queue_limit_applies_to_each_replica_separately
until: 10s
nodes: [{cpu: 3}]
services: [{name: web, replicas: 2, requests: {cpu: 1}}]
policies: {queue_limit: 1, client: {timeout: 5s}}
workload:
  - {class: a, tasks: [{arrival: 1s, work: 1s}]}
  - {class: b, tasks: [{arrival: 1.5s, work: 1s}]}
script: [{at: 1s, submit: {class: a, work: 1s, count: 5}}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  failures.shed: 2
  classes.a.turnaround.mean: 1.5
  layers.b.answered: 1
---
# 12 requests are 4 for each replica and 6 for each database node. `placed_on` names the nodes on
# which a service's containers start out running.
version: 1
title: round_robin_takes_turns_among_replicas_and_among_the_nodes_that_they_call
until: 20s
nodes: [{count: 2, cpu: 2}, {name: db, count: 2}]
services: [{name: web, replicas: 3, placed_on: [w1, w1, w2], requests: {cpu: 1}}]
workload:
  - {class: a, limit: 12, arrivals: {deterministic: {every: 1s}}, service: {fixed: 100ms},
     calls: db}
  - {class: db, service: {fixed: 50ms}, nodes: [db1, db2]}
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  workers.w1.finished: 8
  workers.db1.finished: 6
  clients.latency.max: 0.15
---
# 100 requests are answered. Those from 10.1 to 29 s have stalled, the first in the second from 11
# to 12 s.
version: 1
title: a_hung_container_is_an_outage_for_clients_that_never_give_up
until: 30s
nodes: [{}]
policies: {client: {}}
services: [{name: web, requests: {cpu: 1}, fails: {after: {fixed: 10.05s}, how: hang}}]
workload: [{class: a, arrivals: {deterministic: {every: 100ms}}, service: {fixed: 10ms}}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  clients.failed: 0
  clients.outage: 19
  clients.success: 0.3448176..0.3448375  # 100 / 290
---
# The request runs from 1 to 3 s. The container is restarted at 5 s and ready at 6 s, and all 4 s of
# work follow.
version: 1
title: a_request_begins_anew_after_a_crash_a_backoff_and_a_start_up
until: 20s
nodes: [{}]
workload: [{class: a, tasks: [{arrival: 1s, work: 4s}]}]
services:
  - {name: web, requests: {cpu: 1}, start: 1s, fails: {after: {fixed: 3s}, times: 1},
     restart: {first: 2s}}
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  all.turnaround.max: 9
  all.wait.max: 3
---
# The first request runs from 0 to 1 and from 4 to 5 s. The second waits for those 2 s, and ends at
# 6 s.
version: 1
title: a_request_returns_from_io_and_preempts_another
until: 10s
nodes: [{}]
services: [{name: web, requests: {cpu: 1}}]
policies: {queue: {priority: {preemptive: true}}}
workload: [{class: a, tasks: [{work: 2s, io: {every: 1s, length: 3s}}, {work: 4s, priority: 1}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  mean_waiting: 0.2
  mean_in_system: 1.1
  tasks.preempted: 1
---
# 8 wide tasks go to 2 nodes and 8 narrow ones to 4. They use 2.4 of 5 × 20 + 10 processor seconds.
version: 1
title: tasks_of_two_widths_take_turns_and_a_removed_node_counts_for_its_time
until: 20s
nodes: [{count: 2, cpu: 2}, {count: 2}]
script: [{at: 10s, remove_node: w4}]
workload:
  - {class: a, cpu: 2, limit: 8, arrivals: {deterministic: {every: 1s}}, service: {fixed: 100ms}}
  - {class: b, limit: 8, arrivals: {deterministic: {every: 1s}}, service: {fixed: 100ms}}
expect:
  workers.w1.finished: 6
  workers.w3.finished: 2
  utilisation: 0.0218082..0.0218281  # 2.4 / 110
---
# The disruption budget blocks the drains. The removed replica finishes 1 request and hands 1 over,
# so the requests take 2, 2, 4 and 6 s.
version: 1
title: a_replica_that_is_scaled_away_hands_its_queue_to_one_on_a_cordoned_node
until: 10s
nodes: [{count: 2}]
workload: [{class: a, tasks: [{arrival: 1s, work: 2s}]}]
services:
  - {name: web, replicas: 2, placed_on: [w1, w2], requests: {cpu: 1}, budget: {min_available: 2}}
script:
  - {at: 0.5s, drain: w1}
  - {at: 0.5s, drain: w2}
  - {at: 1s, submit: {class: a, work: 2s, count: 3}}
  - {at: 2s, scale: {service: web, replicas: 1}}
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  all.turnaround.mean: 3.5
  makespan: 6
---
# At half speed and by deadline, the requests end at 4, 6 and 8 s, and the last 2 are 1 s late.
version: 1
title: earliest_deadline_first_in_a_throttled_replica
until: 10s
nodes: [{}]
services: [{name: web, limits: {cpu: 0.5}, placed_on: [w1]}]
policies: {queue: edf}
workload:
  - {class: a, tasks: [{work: 1s, deadline: 7s}, {work: 2s, deadline: 4s},
     {work: 1s, deadline: 5s}]}
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  missed: 2
  all.max_lateness: 1
  all.turnaround.mean: 6
---
# 8 requests split 3 to 1. Each takes 0.2 s in its tier and 0.2 s on the database of half speed.
version: 1
title: weights_hold_in_a_tier_before_a_slow_database
until: 10s
nodes: [{weight: 3}, {}, {name: db, speed: 0.5}]
policies: {balance: smooth_weighted_round_robin}
workload:
  - {class: a, limit: 8, arrivals: {deterministic: {every: 1s}}, service: {fixed: 200ms}, calls: db,
     nodes: [w1, w2]}
  - {class: db, service: {fixed: 100ms}, nodes: [db]}
expect:
  workers.w1.finished: 6
  clients.latency.max: 0.4
  workers.db.utilisation: 0.16
---
# The task loses 1 s of work on `w1`, then takes 4 s and 1 s of I/O on `w2`. The nodes exist for 1
# and 10 s.
version: 1
title: a_task_with_io_begins_anew_when_its_node_is_removed
until: 10s
nodes: [{count: 2}]
script: [{at: 1s, remove_node: w1}]
workload: [{tasks: [{work: 4s, io: {every: 2s, length: 1s}}]}]
expect:
  makespan: 6
  all.wait.max: 0
  tasks.requeued: 1
  utilisation: 0.4545355..0.4545554  # 5 / 11
---
# The second request times out at 1.5 s, runs in vain until 2 s, and is tried again from 2.5 to 3.5
# s.
version: 1
title: a_timeout_in_a_replica_s_queue_wastes_an_attempt
until: 10s
nodes: [{}]
services: [{name: web, requests: {cpu: 1}, placed_on: [w1]}]
policies: {client: {timeout: 1.5s}, retry: {fixed: {attempts: 2, base: 1s}}}
workload: [{class: a, tasks: [{work: 1s}, {work: 1s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  clients.amplification: 1.5
  clients.wasted: 0.3333234..0.3333433  # 1 / 3
  clients.latency.max: 3.5
---
# Only `w2` holds the large tasks, so the longer one waits 1 s for the shorter.
version: 1
title: shortest_first_with_best_fit_by_memory
nodes: [{cpu: 2, memory: 4}, {memory: 8}]
policies: {binding: late, queue: sjf, place: best_fit}
workload: [{tasks: [{work: 3s, memory: 6}, {work: 1s, memory: 6}, {work: 2s, memory: 1}]}]
expect:
  makespan: 4
  all.wait.mean: 0.3333234..0.3333433  # 1 / 3
---
# Each replica has half of the processor until the lone request ends at 2 s. The 2 others then share
# all of it for 1 s.
version: 1
title: processor_sharing_within_replicas_that_share_a_processor
until: 10s
nodes: [{}]
policies: {queue: processor_sharing}
services: [{name: web, replicas: 2, placed_on: [w1, w1], requests: {cpu: 0.5}}]
workload: [{class: a, tasks: [{work: 1s}, {work: 1s}, {work: 1s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  makespan: 3
  all.turnaround.mean: 2.6666567..2.6666766  # 8 / 3
---
# The bucket has 2 tokens for the 5 requests of both sources.
version: 1
title: a_rate_limit_covers_both_sources_of_a_service
until: 10s
nodes: [{}]
services: [{name: web, requests: {cpu: 1}, placed_on: [w1]}]
policies: {admit: {token_bucket: {burst: 2, rate: 0.01}}}
workload:
  - {class: a, tasks: [{work: 1s}, {work: 1s}, {work: 1s}]}
  - {class: a, tasks: [{arrival: 1s, work: 1s}, {arrival: 1s, work: 1s}]}
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  layers.a.requests: 5
  layers.a.answered: 2
  failures.rate_limited: 3
---
# The slices begin at 0, 1.5 and 3 s. The tasks wait 2 and 1.5 s, and the switches are idle time.
version: 1
title: a_context_switch_costs_a_deadline_under_late_binding
until: 10s
nodes: [{}]
policies: {binding: late, queue: {round_robin: {quantum: 1s, context_switch: 500ms}}}
workload: [{tasks: [{work: 2s}, {work: 1s, deadline: 2s}]}]
expect:
  missed: 1
  all.max_lateness: 0.5
  mean_waiting: 0.35
  utilisation: 0.3
---
# After a pause of 2 s the request would end at 5 s. At 4.5 s it is open and 0.5 s overdue.
version: 1
title: a_paused_replica_has_an_overdue_request_at_the_end
until: 4.5s
nodes: [{}]
services: [{name: web, requests: {cpu: 1}, placed_on: [w1]}]
script: [{at: 1s, pause: w1}, {at: 3s, resume: w1}]
workload: [{class: a, tasks: [{work: 3s, deadline: 4s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  missed: 1
  all.max_lateness: 0.5
  mean_in_system: 1
---
# A container holds 1 of 3 processors and a task another until 2 s, so the gang runs from 2 to 3 s.
version: 1
title: a_gang_waits_for_a_task_beside_a_container
until: 10s
nodes: [{cpu: 3}]
policies: {binding: late}
workload: [{tasks: [{work: 2s}]}]
services: [{name: db, requests: {cpu: 1}, placed_on: [w1]}]
batch: {jobs: [{name: j, arrival: 0.5s, stages: [{tasks: 2, gang: 2, service: {fixed: 1s}}]}]}
expect:
  jobs.j.wait: 1.5
  jobs.j.turnaround: 2.5
  utilisation: 0.4666567..0.4666766  # 14 / 30
---
version: 1
title: replicas_that_start_together_share_the_requests_that_wait
until: 10s
nodes: [{count: 2}]
services: [{name: web, replicas: 2, requests: {cpu: 1}}]
workload: [{class: a, tasks: [{work: 1s}, {work: 1s}]}]
autoscale: {services: [{service: web, class: a, max: 9, target: 70, every: 1h}]}
expect:
  makespan: 1
---
version: 1
title: a_deadline_at_the_last_instant_is_missed_only_with_work_left
until: 2s
nodes: [{count: 2}]
workload: [{deadline: 2s, tasks: [{work: 2s}, {work: 3s}]}]
expect:
  missed: 1
---
version: 1
title: retries_that_hide_errors_are_no_outage
until: 20s
nodes: [{}]
errors: {rate: 0.3}
policies: {retry: {fixed: {attempts: 20, base: 2s}}}
workload: [{arrivals: {deterministic: {every: 50ms}}, service: {fixed: 1ms}}]
expect:
  clients.outage: 0
---
version: 1
title: a_control_plane_that_never_answers_is_out_for_the_whole_run
until: 3s
control: raft
compare: {}
nodes: []
script: [{at: 0s, crash: n1}, {at: 0s, crash: n2}]
expect:
  probe.total_outage: 3
---
# `b` waits from 1 to 2 s. Its worker is then declared dead, but goes on with it while the other
# worker runs it too.
version: 1
title: a_task_that_runs_on_two_workers_at_once_keeps_its_wait
until: 60s
nodes: [{count: 2}]
policies: {detect: {heartbeat: 100ms, timeout: 1s}}
workload:
  - {class: a, tasks: [{work: 2s}, {work: 2s}]}
  - {class: b, tasks: [{arrival: 1s, work: 10s}]}
script: [{at: 3s, isolate: w1}]
expect:
  tasks.requeued: 1
  classes.b.wait.max: 1
