version: 1
title: A spare replaces a silent backup
seed: 1
until: 480ms
control: {primary_backup: {nodes: 4}}
nodes: []
network: {latency: {fixed: 5ms}}
script:
  - {at: 200ms, crash: n2}
  - {at: 210ms, write: A}
