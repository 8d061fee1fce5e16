version: 1
title: Without the service the lease runs out
seed: 1
until: 480ms
control: primary_backup
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, crash: n3}
  - {at: 400ms, restart: n3}
