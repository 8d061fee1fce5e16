version: 1
title: Required pod affinity
summary: A tenant's containers share a zone and keep other tenants out of it, so a container of another tenant that needs that zone stays pending.
until: 10s
nodes:
  - {count: 2, labels: {zone: a}}
  - {count: 2, labels: {zone: b}}
services:
  - name: shop
    replicas: 2
    labels: {tenant: shop}
    affinity:
      pod:
        required: [{labels: [{key: tenant, operator: exists}], match_label_keys: [tenant], topology: zone}]
      anti:
        required: [{labels: [{key: tenant, operator: exists}], mismatch_label_keys: [tenant], topology: zone}]
  - {name: blog, labels: {tenant: blog}, node_selector: {zone: b}}
  - {name: wiki, labels: {tenant: wiki}, node_selector: {zone: a}}
expect:
  containers.pending: 1
