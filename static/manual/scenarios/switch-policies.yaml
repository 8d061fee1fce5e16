version: 1
title: Switching policies during a run
summary: After 10 seconds, the scheduler switches to shortest job first, best fit and predicted service times.
seed: 1
nodes: [{count: 2, cpu: 2}]
workload:
  - {class: short, arrivals: {poisson: {rate: 2}}, service: {exponential: {mean: 500ms}}, end: 30s}
  - {class: long, arrivals: {poisson: {rate: 0.7}}, service: {exponential: {mean: 4s}}, end: 30s}
policies: {binding: late}
script:
  - {at: 10s, set_queue: sjf}
  - {at: 10s, set_place: best_fit}
  - {at: 10s, set_predict: exponential_average}
expect:
  prediction_error: {min: 0.1}
