# The fixed nodes hold 4 of 12 replicas. The autoscaler sees the others at 10 s, so nodes that it
# orders at once join at 70 s.
base:
  version: 1
  until: 10m
  nodes: [{name: a, cpu: 2, labels: {zone: a}}, {name: b, cpu: 2, labels: {zone: b}}]
  services: [{name: web, replicas: 12, requests: {cpu: 1}}]
  autoscale:
    pools:
      - {name: pa, node: {cpu: 2, labels: {zone: a}}, max: 50, startup: 1m}
      - {name: pb, node: {cpu: 2, labels: {zone: b}}, max: 50, startup: 1m}
    nodes: {unneeded: 1m, delay_after_add: 1m}

examples:
  the pools of two zones grow together:
    set: {services.0.spread: &by_zone [{topology: zone, max_skew: 1}]}
    expect: &four_nodes {pools.added: 4, pools.removed: 0, services.web.time_to_ready: 70}
  zones grow together under most_pods:
    set: {services.0.spread: *by_zone, autoscale.nodes.expander: most_pods}
    expect: *four_nodes
  zones grow together under least_nodes:
    set: {services.0.spread: *by_zone, autoscale.nodes.expander: least_nodes}
    expect: *four_nodes
  zones grow together under priority:
    set: {services.0.spread: *by_zone, autoscale.nodes.expander: priority}
    expect: *four_nodes
  zones grow together under price:
    set: {services.0.spread: *by_zone, autoscale.nodes.expander: price}
    expect: *four_nodes
  zones grow together under random:
    set: {services.0.spread: *by_zone, autoscale.nodes.expander: random}
    expect: *four_nodes
  ten times the replicas take no longer:
    set: {services.0.spread: *by_zone, services.0.replicas: 120}
    expect: {pools.added: 58, services.web.time_to_ready: 70}
  # Zone b stays at 2 replicas, so zone a may have 3.
  a zone that cannot grow limits the other:
    set: {services.0.spread: *by_zone, autoscale.pools.1.max: 0}
    expect: {pools.added: 1, services.web.ready: 5}
  empty nodes wait for a slower zone:
    set: {services.0.spread: *by_zone, autoscale.pools.1.startup: 5m}
    expect: {pools.added: 4, services.web.time_to_ready: 310}
  zones start without nodes:
    set: {nodes: [{}], services.0.spread: [{topology: zone, max_skew: 1, min_domains: 2}]}
    expect: {pools.added: 6, services.web.time_to_ready: 70}
  anti-affinity needs a node for each replica:
    set: {services.0.affinity: {anti: {required: [{labels: &web [{key: service, values: [web]}]}]}}}
    expect: {pools.added: 10, services.web.time_to_ready: 70}
  anti-affinity between zones needs a node in the free zone:
    set:
      nodes.1.labels.zone: a
      services.0.affinity: {anti: {required: [{labels: *web, topology: zone}]}}
    expect: {pools.added: 1, services.web.ready: 2}
  no new node satisfies affinity to a full one:
    set: {services.0.affinity: {pod: {required: [{labels: *web}]}}}
    expect: {pools.added: 0, services.web.ready: 2}
  affinity to a zone chooses its pool:
    set:
      services:
        - {name: web, requests: {cpu: 2}, placed_on: [b]}
        - {name: api, replicas: 4, requests: {cpu: 1}, affinity: {pod: {required: [{labels: *web, topology: zone}]}}}
    expect: {pools.added: 2, services.api.time_to_ready: 70}
  the limit of containers on a node counts:
    set: {autoscale.pools.0.node.containers: 1, autoscale.pools.1.max: 0}
    expect: {pools.added: 8, services.web.time_to_ready: 70}
  extended resources are used up:
    set: {services.0.requests.extended: {example.com/gpu: 1}, autoscale.pools.1.node.extended: {example.com/gpu: 1}}
    expect: {pools.added: 12, services.web.time_to_ready: 70}
  a daemon may leave no place for a container:
    set:
      services: [{name: log, kind: daemon}, {name: web, replicas: 12, requests: {cpu: 1}}]
      autoscale.pools.0.node.containers: 1
    expect: *four_nodes
  a taint that no node has yet is tolerated:
    set:
      services.0.tolerations: [{operator: Exists}]
      autoscale.pools.0.node.taints: [{key: spot}]
      autoscale.pools.1.max: 0
    expect: *four_nodes
  # The nodes hold 2, 2 and 1 replicas until `job` makes room. A drained node would count as 0.
  a node stays if its cordon would block the spread:
    set:
      nodes: [{count: 2, cpu: 3}]
      services:
        - {name: job, replicas: 2, requests: {cpu: 1}, placed_on: [w1, w2]}
        - {name: web, replicas: 5, requests: {cpu: 1}, spread: [{topology: kubernetes.io/hostname, max_skew: 1}]}
      autoscale.nodes.threshold: 0.6
      script: [{at: 2m, scale: {service: job, replicas: 0}}]
    expect: {pools.added: 1, pools.removed: 0, services.web.ready: 5}
  a node is not removed before it has joined:
    set: {until: 10s, control: raft, autoscale.pools.0.startup: 1s, autoscale.nodes: {every: 1s, unneeded: 0, delay_after_add: 0}}
    expect: {pools.added: 4, pools.removed: 0, services.web.ready: 12}
  # The victim cannot leave zone a, whose pool is closed.
  a container that has preempted another needs no new node:
    set:
      nodes.1.cpu: 1
      services:
        - {name: low, requests: {cpu: 2}, stop: 25s, node_selector: {zone: a}}
        - {name: web, replicas: 0, requests: {cpu: 2}, priority: 1}
      autoscale.pools.0.max: 0
      script: [{at: 1s, scale: {service: web, replicas: 1}}]
    expect: {pools.added: 0, services.web.ready: 1}
  the node for a victim is ordered while it stops:
    set:
      until: 75s
      nodes.1.cpu: 1
      services:
        - {name: low, requests: {cpu: 2}, stop: 25s}
        - {name: web, replicas: 0, requests: {cpu: 2}, priority: 1}
      script: [{at: 1s, scale: {service: web, replicas: 1}}]
    expect: {pools.added: 1, services.low.ready: 1, services.web.ready: 1}
  # `small` is nominated for a and `large` for b. Once both are empty, b scores higher for `small`.
  each nominee counts on its own node:
    set:
      nodes: [{name: a, cpu: 2, labels: &fixed {kind: fixed}}, {name: b, cpu: 4, labels: *fixed}]
      services:
        - {name: low, requests: {cpu: 2}, stop: 25s, node_selector: *fixed, placed_on: [a]}
        - {name: mid, requests: {cpu: 4}, stop: 25s, node_selector: *fixed, placed_on: [b], priority: 1}
        - {name: small, replicas: 0, requests: {cpu: 2}, priority: 2}
        - {name: large, replicas: 0, requests: {cpu: 4}, priority: 2}
      autoscale.pools.0.node.cpu: 4
      script: [{at: 1s, scale: {service: small, replicas: 1}}, {at: 2s, scale: {service: large, replicas: 1}}]
    expect: {pools.added: 0, services.small.ready: 1, services.large.ready: 1}
  # `web` gets node a at 201 s. The two nodes for `api` are ordered at 10 s.
  a nominee that waits for a stopping container does not hold up the pools:
    set:
      nodes.1.cpu: 1
      services:
        - {name: low, requests: {cpu: 2}, stop: 200s}
        - {name: web, replicas: 0, requests: {cpu: 2}, priority: 1, node_selector: {zone: a}}
        - {name: api, replicas: 0, requests: {cpu: 2}}
      autoscale.pools.0.max: 0
      until: 75s
      script:
        - {at: 1s, scale: {service: low, replicas: 0}}
        - {at: 2s, scale: {service: web, replicas: 1}}
        - {at: 2s, scale: {service: api, replicas: 2}}
    expect: {pools.added: 2, services.api.ready: 2}
  a pool at its minimum replaces a dead node:
    set:
      services.0.replicas: 8
      autoscale.pools: [{name: pa, node: {cpu: 2}, min: 2, max: 2, startup: 1m}]
      policies: {detect: {heartbeat: 10s, timeout: 40s}}
      until: 30m
      script: [{at: 5m, crash: pa-1}]
    expect: {pools.removed: 1, services.web.ready: 8}
