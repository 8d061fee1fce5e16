version: 1
title: A node that fails now and then
summary: One of six workers fails four attempts in ten, seldom many in a row. Its success rate gives it away.
seed: 1
until: 25s
nodes:
  - {count: 6}
workload:
  - class: requests
    arrivals: {poisson: {rate: 15}}
    service: {exponential: {mean: 150ms}}
policies:
  heal: {success_rate: {volume: 15, max_percent: 20}}
errors: {nodes: {w2: 0.4}}
lanes:
  - "heal=none"
  - "as-is"
expect:
  healing.ejections: 1
  clients.failed: {max: 10}
