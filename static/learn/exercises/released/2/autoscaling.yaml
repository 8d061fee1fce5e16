version: 2
scenario:
  version: 1
  title: Two old nodes and a pool
  summary: 8 containers fill 2 old nodes. The cluster autoscaler orders a new node when a container fits nowhere, and that takes 20 s.
  until: 3m
  nodes: [{name: old, count: 2, cpu: 4}]
  services:
    - {name: web, replicas: 8, requests: {cpu: 1}, start: 5s, placed_on: [old1, old2, old1, old2, old1, old2, old1, old2]}
  autoscale:
    pools:
      - {name: new, node: {cpu: 4}, max: 2, startup: 20s}
may: [remove_node]
inputs_max: 2
reach:
  - when: "pools.added >= 1"
  - when: "pools.nodes = 2 and 2 workers removed"
never:
  - when: "services.web.ready < 4"
end:
  - when: "services.web.ready = 8"
