version: 1
title: Random disk faults
summary: The disks of a Raft cluster fill up, slow down, lose writes and corrupt log entries, which checksums detect.
seed: 1
until: 8s
control: {raft: {nodes: 3}}
disks: {checksums: repair}
nodes: [{count: 2}]
workload:
  - {arrivals: {deterministic: {every: 400ms}}, service: {fixed: 300ms}, limit: 10}
faults:
  random: {fill_disk: 0.5, slow_disk: 0.5, lying_disk: 0.5, corrupt_disk: 0.5, crash: 0.5}
  until: 4s
expect:
  disks.corrupted: {min: 1}
