version: 1
title: "EDF under overload: the domino effect"
summary: Three periodic tasks together need 125 % of a processor. Under earliest deadline first, one after another misses its deadline. Under rate-monotonic scheduling, the task with the shortest period would always be on time, the second would miss half its deadlines, and the third would starve.
until: 2m
nodes:
  - {name: cpu}
workload:
  - class: every 4 s
    arrivals: {deterministic: {every: 4s}}
    service: {fixed: 2s}
    deadline: 4s
  - class: every 6 s
    arrivals: {deterministic: {every: 6s}}
    service: {fixed: 3s}
    deadline: 6s
  - class: every 12 s
    arrivals: {deterministic: {every: 12s}}
    service: {fixed: 3s}
    deadline: 12s
policies:
  queue: edf
expect:
  classes.every 4 s.late: {min: 15}
  classes.every 6 s.late: {min: 10}
  all.max_lateness: {min: 15}
