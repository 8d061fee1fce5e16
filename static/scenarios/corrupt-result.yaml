version: 1
title: A corrupted result on a worker's disk
summary: Two workers finish a task each while they are cut off, keep the results on disk, and crash. One disk corrupts its result. After the restart the intact result is recorded, and the task whose checksum fails runs again. Without checksums the wrong result is accepted, and without results on disk both tasks run again.
seed: 3
until: 9s
control: {raft: {nodes: 3}}
disks: {checksums: repair, results: true}
nodes:
  - {count: 2}
workload:
  - class: tasks
    tasks:
      - {arrival: 500ms, work: 2s}
      - {arrival: 500ms, work: 2s}
policies:
  balance: least_connections
network:
  latency: {fixed: 10ms}
script:
  - {at: 10ms, timeout: n1}
  - {at: 2s, isolate: w1}
  - {at: 2s, isolate: w2}
  - {at: 3s, corrupt_results: w1}
  - {at: 3.5s, crash: w1}
  - {at: 3.5s, crash: w2}
  - {at: 4s, heal: all}
  - {at: 4s, restart: w1}
  - {at: 4s, restart: w2}
lanes:
  - "as-is"
  - "disks.checksums=none"
  - "disks.results=false"
expect:
  disks.discarded_results: 1
  disks.wrong_results: {max: 0}
  tally.completed: 2
  tally.requeued: 1
