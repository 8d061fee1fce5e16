version: 1
title: Unhealthy, but not restarted
summary: As in Docker Compose, a container that hangs is marked unhealthy and keeps running.
until: 3m
nodes: [{cpu: 2}]
services:
  - name: database
    start: 8s
    fails: {after: {fixed: 1m}, how: hang}
    health: {interval: 20s, timeout: 5s, start_period: 30s, start_interval: 2s, unhealthy: mark}
expect:
  services.database.ready: 0
  services.database.restarts: 0
