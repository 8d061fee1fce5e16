version: 1
title: A storm of restarts
summary: One task kills every worker that runs it, and each restart feeds it another. Backoff and a budget of eight restarts end the storm, but not its cause.
seed: 1
until: 40s
nodes:
  - {count: 4}
workload:
  - class: requests
    arrivals: {poisson: {rate: 4}}
    service: {exponential: {mean: 200ms}}
  - class: poison
    tasks: [{arrival: 3s, work: 200ms}]
    poison: 1
policies:
  detect: {heartbeat: 250ms, timeout: 1s}
  heal: {restart: {base: 500ms, restarts: 8}}
lanes:
  - "heal={restart: {base: 500ms, cap: 500ms, restarts: 1000}}"
  - "as-is"
  - "heal=[quarantine, {restart: {base: 500ms}}]"
expect:
  healing.restarts: 8
  healing.withheld: {min: 3}
