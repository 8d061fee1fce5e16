version: 1
title: Turning on self-healing
summary: A crashed node stays down until a failure detector and a restart rule are turned on.
until: 20s
nodes: [{count: 2}]
script:
  - {at: 2s, crash: w1}
  - {at: 10s, set_detect: {fixed_timeout: {heartbeat: 500ms, timeout: 2s}}}
  - {at: 10s, set_heal: {restart: {base: 1s}}}
expect:
  healing.restarts: 1
