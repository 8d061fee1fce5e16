version: 1
title: Aging against starvation
summary: Urgent tasks keep one worker busy almost all of the time, but a waiting task rises by one priority every 3 s. Patient tasks get their turn, and urgent ones pay for it.
seed: 7
until: 10m
nodes:
  - {name: worker}
workload:
  - class: urgent
    arrivals: {poisson: {rate: 0.92}}
    service: {exponential: {mean: 1s}}
    priority: 1
  - class: patient
    arrivals: {poisson: {rate: 0.05}}
    service: {exponential: {mean: 1s}}
    priority: 9
policies:
  queue: {priority: {aging_interval: 3s}}
expect:
  classes.patient.wait.max: {max: 90}
  classes.urgent.wait.mean: {min: 15}
