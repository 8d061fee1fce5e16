# Each of the pool's two nodes is full with one container.
base:
  version: 1
  until: 40m
  nodes: [{name: base, cpu: 1}]
  policies: {detect: {heartbeat: 10s, timeout: 40s}}
  services: [{name: web, replicas: 2, requests: {cpu: 2}}]
  autoscale: {pools: [{name: p, node: {cpu: 2}, min: 2, max: 2, startup: 1m}]}

examples:
  a crashed node is replaced:
    set: {script: [{at: 5m, crash: p-1}]}
    expect: &replaced {services.web.ready: 2, pools.added: 3, pools.removed: 1}
  a paused node is replaced:
    set: {script: [{at: 5m, pause: p-1}]}
    expect: *replaced
  a node that is cut off is replaced:
    set: {script: [{at: 5m, isolate: p-1}]}
    expect: *replaced
  a paused node with a task is replaced:
    set:
      services: []
      policies.binding: late
      workload: [{tasks: [{work: 10m, cpu: 2}]}]
      autoscale.pools: [{name: p, node: {cpu: 2}, max: 1, startup: 1m}]
      script: [{at: 5m, pause: p-1}]
    expect: {tally.completed: 1, pools.added: 2}
  thirty immovable nodes do not keep another pool from shrinking:
    set:
      policies: {}
      services:
        - name: db
          replicas: 30
          requests: {cpu: 1}
          node_selector: {pool: a}
          affinity: {anti: {required: [{labels: [{key: service, values: [db]}]}]}}
        - {name: web, replicas: 0, requests: {cpu: 1}, node_selector: {pool: b}}
        - {name: burst, replicas: 0, requests: {cpu: 3}, node_selector: {pool: b}}
      autoscale:
        nodes: {every: 1m}
        pools:
          - {name: a, node: {cpu: 4, labels: {pool: a}}, max: 40, startup: 1m}
          - {name: b, node: {cpu: 4, labels: {pool: b}}, max: 40, startup: 1m}
      script:
        - {at: 5m, scale: {service: burst, replicas: 8}}
        - {at: 8m, scale: {service: web, replicas: 8}}
        - {at: 10m, scale: {service: burst, replicas: 0}}
    # A tenth of the 38 nodes may leave at once. The 4 that stay in the pool are then half full.
    expect: {pools.added: 38, pools.removed: 4}
