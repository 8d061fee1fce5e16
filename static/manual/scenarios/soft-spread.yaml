version: 1
title: A soft spread constraint
summary: Replicas are spread over the zones where possible, and a node without a zone is used too.
until: 10s
nodes:
  - {cpu: 6, labels: {zone: a, disk: ssd}}
  - {cpu: 6, labels: {zone: b, disk: ssd}}
  - {cpu: 6, labels: {zone: c, disk: hdd}}
  - {name: spare, cpu: 6, labels: {disk: ssd}}
services:
  - name: web
    replicas: 6
    requests: {cpu: 1}
    node_selector: {disk: ssd}
    spread:
      - {topology: zone, unsatisfied: schedule_anyway, optional: true, node_affinity_policy: ignore}
      - {topology: kubernetes.io/hostname, unsatisfied: schedule_anyway}
expect:
  workers.spare.utilisation: {min: 0.3}
