version: 1
title: A rate limit without bursts
summary: Bursts of requests meet a limit of eight a second. With no tolerance, whatever comes too soon is refused.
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
  admit: {gcra: {interval: 125ms}}
lanes:
  - "admit=none"
  - "admit={token_bucket: {rate: 8, burst: 10}}"
  - "admit={leaky_bucket: {rate: 8}}"
  - "admit={gcra: {interval: 125ms}}"
expect:
  failures.rate_limited: {min: 200, max: 250}
  clients.latency.mean: {min: 0.09, max: 0.12}
