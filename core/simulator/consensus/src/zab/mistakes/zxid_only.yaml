version: 1
title: Zab, zxid_only
seed: 1945
until: 700ms
control: {zab: {nodes: 3, mistake: zxid_only}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 140ms, timeout: n2}
  - {at: 182ms, partition: [[leader], [others]]}
  - {at: 182ms, write: B}
  - {at: 243ms, timeout: n3}
  - {at: 281ms, partition: [[leader], [others]]}
  - {at: 281ms, write: D}
  - {at: 405ms, heal: all}
  - {at: 405ms, partition: [[n1, n2], [n3]]}
  - {at: 500ms, timeout: n2}
  - {at: 650ms, heal: all}
  - {at: 650ms, timeout: n3}
