version: 1
title: Startup, liveness and readiness probes
summary: A container starts slowly and later hangs, and its liveness probe restarts it.
until: 3m
nodes: [{cpu: 2}]
services:
  - name: api
    start: 20s
    fails: {after: {fixed: 1m}, how: hang, times: 1}
    startup: {delay: 10s, interval: 5s, retries: 12}
    liveness: {interval: 10s, timeout: 1s}
    readiness: {interval: 5s, timeout: 1s, successes: 2}
expect:
  services.api.restarts: 1
