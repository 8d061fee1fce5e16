version: 1
title: Packing, by Kubernetes' scores
summary: Small, medium and node-sized tasks are placed as the kube-scheduler would, filter and then score, with the fullest node scoring most and even use of processors and memory on top. Gaps are filled, and a whole node is often free. Each choice has its funnel.
seed: 5
until: 3m
nodes:
  - {count: 4, cpu: 8, memory: 8}
workload:
  - {class: small, cpu: 1, memory: 1, arrivals: {poisson: {rate: 4}}, service: {exponential: {mean: 2s}}}
  - {class: medium, cpu: 2, memory: 3, arrivals: {poisson: {rate: 1}}, service: {exponential: {mean: 2s}}}
  - {class: whole, cpu: 7, memory: 7, arrivals: {poisson: {rate: 0.15}}, service: {fixed: 3s}}
policies:
  binding: late
  queue: fcfs
  place: {kube: {strategy: most}}
expect:
  classes.whole.wait.mean: {max: 0.7}
