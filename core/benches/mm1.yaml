version: 1
seed: 1
nodes: [{count: 1}]
workload: [{arrivals: {poisson: {rate: 0.8}}, service: {exponential: {mean: 1s}}, limit: 1000000}]
