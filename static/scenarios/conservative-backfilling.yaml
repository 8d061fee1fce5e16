version: 1
title: Conservative backfilling
summary: Five jobs share four processors, and each gets a reservation when it arrives. The long one would delay the reservation of the second in line, so it waits; the short one fits into the gap and delays none.
until: 40s
nodes:
  - {name: machine, cpu: 4}
workload:
  - class: running
    tasks:
      - {name: running, work: 10s, cpu: 3}
  - class: first
    tasks:
      - {name: first, arrival: 1s, work: 5s, cpu: 2}
  - class: second
    tasks:
      - {name: second, arrival: 2s, work: 9s, cpu: 2}
  - class: long
    tasks:
      - {name: long, arrival: 3s, work: 12s, cpu: 1}
  - class: short
    tasks:
      - {name: short, arrival: 4s, work: 5s, cpu: 1}
policies:
  binding: late
  queue: conservative
expect:
  classes.first.wait.mean: {min: 9, max: 9}
  classes.second.wait.mean: {min: 8, max: 8}
  classes.long.wait.mean: {min: 12, max: 12}
  classes.short.wait.mean: {max: 0}
