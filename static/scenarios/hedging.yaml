version: 1
title: Hedging cuts the tail
summary: Service times have a heavy tail. A copy after the 95th percentile costs few attempts and takes the longest waits away.
seed: 1
until: 40s
nodes:
  - {count: 6}
workload:
  - class: requests
    arrivals: {poisson: {rate: 15}}
    service: {pareto: {scale: 20ms, shape: 1.5}}
policies:
  balance: least_connections
  retry: {hedge: {delay: 147ms}}
lanes:
  - "retry=none"
  - "as-is"
expect:
  clients.amplification: {min: 1, max: 1.1}
  clients.latency.p99: {max: 0.21}
