version: 1
title: Acknowledgements wait for the disk
seed: 1
until: 400ms
control: {vr: {sync: 8ms, disk: true}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 300ms, write: A}
