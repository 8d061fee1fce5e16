version: 1
title: Spot nodes and consolidation
summary: Containers start on expensive nodes, and consolidation replaces those by cheap spot nodes. When the provider reclaims one, the notice is long enough to start another and move within the disruption budget.
seed: 1
until: 15m
nodes:
  - {name: base, cpu: 2, price: 1}
services:
  - {name: web, replicas: 10, requests: {cpu: 1}, budget: {max_unavailable: 2}}
autoscale:
  pools:
    - {name: steady, node: {cpu: 4, price: 2}, max: 4, startup: 20s, priority: 1}
    - {name: spot, node: {cpu: 4, price: 0.6}, max: 4, startup: 20s, spot: {lifetime: 8m, notice: 2m}}
  nodes: {expander: priority, consolidate: true, unneeded: 30s, delay_after_add: 30s}
lanes:
  - "as-is"
  - "autoscale.nodes.consolidate=false"
expect:
  pools.replaced: {min: 2}
  pools.reclaimed: {min: 1}
  bill.total: {max: 0.7}
  services.web.ready: 10
