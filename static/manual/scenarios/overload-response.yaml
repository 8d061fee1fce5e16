version: 1
title: Responding to an overload
summary: When goodput drops, an alert fires and its steps add a timeout, backoff, a retry budget and load shedding.
seed: 1
until: 20s
nodes: [{cpu: 1}]
workload:
  - {class: requests, arrivals: {poisson: {rate: 12}}, service: {fixed: 125ms}}
policies:
  client: {timeout: 1s}
  retry: {fixed: {attempts: 3, base: 10ms}}
alarms:
  - name: LowGoodput
    metric: goodput
    below: 4
    over: 3s
    then:
      - {at: 1s, set_client: {timeout: 2s, propagate: true}}
      - {at: 1s, set_retry: {full_jitter: {attempts: 2, base: 500ms}}}
      - {at: 1s, set_guard: grpc_budget}
      - {at: 1s, set_admit: {queue_length: {limit: 5}}}
expect:
  alarms.LowGoodput.fired: 1
