version: 1
title: A token bucket
summary: Bursts of requests meet a limit of eight a second. The first ten of a burst pass at once.
seed: 1
until: 30s
nodes:
  - {count: 2}
workload:
  - class: requests
    arrivals: {bursty: {rate: 30, on: 1s, off: 2s}}
    service: {fixed: 100ms}
policies:
  client: {timeout: 5s}
  admit: {token_bucket: {rate: 8, burst: 10}}
lanes:
  - "admit=none"
  - "admit={token_bucket: {rate: 8, burst: 10}}"
  - "admit={leaky_bucket: {rate: 8}}"
  - "admit={gcra: {interval: 125ms}}"
expect:
  failures.rate_limited: {min: 120, max: 160}
  clients.latency.mean: {min: 0.14, max: 0.18}
