version: 1
title: Timeouts and retries per class
summary: An overloaded server returns errors and rejects work, and searches have their own timeout and retry policy.
seed: 1
until: 10s
nodes: [{cpu: 1}]
workload:
  - {class: uploads, arrivals: {poisson: {rate: 3}}, service: {fixed: 300ms}}
  - class: searches
    arrivals: {poisson: {rate: 5}}
    service: {fixed: 50ms}
    timeout: 500ms
    retry: {full_jitter: {attempts: 3, base: 100ms}}
policies:
  client: {timeout: 2s, cancel: true}
  queue_limit: 6
errors: {overload: 4}
script:
  - {at: 8s, cancel: uploads}
expect:
  layers.searches.amplification: {min: 1.1}
