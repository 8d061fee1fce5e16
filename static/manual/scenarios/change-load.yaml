version: 1
title: Changing the load from the script
summary: Reads arrive twice as often from 10 to 20 seconds, while the writes keep their rate.
until: 30s
nodes: [{count: 2}]
workload:
  - {class: reads, arrivals: {deterministic: {every: 100ms}}, service: {fixed: 50ms}}
  - {class: writes, arrivals: {deterministic: {every: 1s}}, service: {fixed: 200ms}}
script:
  - {at: 10s, set_load: {percent: 200, class: reads}}
  - {at: 20s, set_load: {percent: 100}}
expect:
  tally.arrived: 430
