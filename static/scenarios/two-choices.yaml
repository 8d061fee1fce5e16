version: 1
title: The power of two choices
summary: 16 workers are 80 % busy. For each task two workers are drawn and the less loaded one gets it. One more look than random, and tasks take less than half as long; a third look would add far less.
seed: 1
nodes:
  - {count: 16}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 12.8}}
    service: {exponential: {mean: 1s}}
    limit: 20000
policies:
  binding: early
  queue: fcfs
  balance: power_of_d_choices
expect:
  all.turnaround.mean: {min: 1.9, max: 2.2}
