version: 1
title: Viewstamped Replication, amnesia
seed: 17
until: 1.2s
control: {vr: {nodes: 3, mistake: amnesia}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 65ms, write: A}
  - {at: 714ms, crash: n3}
  - {at: 964ms, restart: n3}
  - {at: 965ms, crash: n1}
  - {at: 965ms, restart: n1}
  - {at: 967ms, crash: n2}
