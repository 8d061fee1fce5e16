version: 1
title: Restart backoff
summary: A container that keeps failing is restarted after 0, 5, 10, 20 and 20 seconds, and then stays down.
until: 3m
nodes: [{cpu: 2}]
services:
  - name: worker
    fails: {after: {fixed: 10s}}
    restart: {policy: on_failure, first: 0s, backoff: 5s, max: 20s, reset: 1m, retries: 5}
expect:
  services.worker.restarts: 5
