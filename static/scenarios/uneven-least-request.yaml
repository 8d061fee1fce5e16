version: 1
title: Turns by weight and by work in hand
summary: "One big worker of weight 4 and four small ones of weight 1, in turns as Envoy gives them: a worker with tasks in hand counts as having so much less weight, so turns come more evenly than by weight alone."
seed: 3
until: 5m
nodes:
  - {name: big, speed: 4, weight: 4}
  - {name: small, count: 4}
workload:
  - class: tasks
    arrivals: {poisson: {rate: 5.6}}
    service: {exponential: {mean: 1s}}
policies:
  queue: fcfs
  balance: weighted_least_request
expect:
  all.turnaround.mean: {max: 1.1}
  workers.big.utilisation: {min: 0.6}
