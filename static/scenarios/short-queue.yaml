version: 1
title: A short queue
summary: A server whose clients retry stops for three seconds. The queue takes ten requests and refuses the rest, so little is stale afterwards.
seed: 1
until: 40s
nodes:
  - {count: 1}
workload:
  - class: requests
    arrivals: {poisson: {rate: 6}}
    service: {fixed: 100ms}
policies:
  client: {timeout: 1500ms}
  retry: {fixed: {attempts: 2, base: 0}}
  admit: {queue_length: {limit: 10}}
script:
  - {at: 3s, stall: {node: w1, for: 3s}}
lanes:
  - "admit=none"
  - "as-is"
expect:
  clients.calm: {min: 29}
  failures.shed: {min: 19}
