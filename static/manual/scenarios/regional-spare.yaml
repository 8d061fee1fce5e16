version: 1
title: A spare in another region
summary: Nodes and whole regions fail, and after half a year the cold spare is replaced by a hot one.
seed: 1
until: 365d
nodes: [{count: 2, region: East}, {region: West}]
policies: {standby: cold}
redundancy: {needed: 2, mttf: 10d, repair: 1d, region_mttf: 180d, fails_while_down: false}
script:
  - {at: 180d, set_standby: hot}
expect:
  availability.failovers: {min: 1}
