version: 1
title: A node that is behind gets a snapshot
seed: 1
until: 650ms
control: {paxos: {snapshot_entries: 2}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 0s, timeout: n1}
  - {at: 190ms, crash: n2}
  - {at: 200ms, write: A}
  - {at: 230ms, write: B}
  - {at: 260ms, write: C}
  - {at: 480ms, restart: n2}
