version: 1
title: Preferred pod affinity
summary: The web containers prefer the zone of their own team's cache and avoid the zone of another team's cache.
until: 10s
nodes:
  - {name: a, cpu: 8, labels: {zone: a}}
  - {name: b, cpu: 4, labels: {zone: b}}
services:
  - {name: blog-cache, labels: {app: cache, team: blog}, placed_on: [a], requests: {cpu: 1}}
  - {name: shop-cache, labels: {app: cache, team: shop}, placed_on: [b], requests: {cpu: 1}}
  - name: web
    replicas: 2
    requests: {cpu: 1}
    labels: {team: shop}
    affinity:
      pod:
        preferred:
          - {weight: 80, labels: [{key: app, values: [cache]}], match_label_keys: [team], topology: zone}
      anti:
        preferred:
          - {weight: 20, labels: [{key: app, values: [cache]}], mismatch_label_keys: [team], topology: zone}
expect:
  workers.b.utilisation: 0.75
