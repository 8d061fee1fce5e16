version: 1
seed: 1
until: 1010s
control: {raft: {nodes: 3}}
nodes: [{count: 16}]
network: {latency: {uniform: {low: 1ms, high: 2ms}}}
workload: [{arrivals: {poisson: {rate: 1000}}, service: {exponential: {mean: 10ms}}, limit: 1000000}]
