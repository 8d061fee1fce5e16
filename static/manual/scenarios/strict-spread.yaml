version: 1
title: A strict spread constraint
summary: The service requires 3 zones but one is tainted, so each of the other two gets 1 replica and the rest stay pending.
until: 10s
nodes:
  - {cpu: 4, labels: {zone: a}}
  - {cpu: 4, labels: {zone: b}}
  - {cpu: 4, labels: {zone: c}, taints: [{key: maintenance}]}
services:
  - name: web
    replicas: 4
    labels: {app: web, version: v2}
    spread:
      - topology: zone
        labels: [{key: app, values: [web]}]
        match_label_keys: [version]
        min_domains: 3
        node_taints_policy: honor
expect:
  containers.pending: 2
