# A long task holds 2 of the 8 cores of the pool's node, which retires after about 12 minutes,
# because the task would then fit on the base. The short task does not, and arrives 5 s before an
# iteration.
base:
  version: 1
  until: 3h
  nodes: [{name: base, cpu: 2}]
  policies: {binding: late}
  workload:
    - {class: long, tasks: [{work: 2m, cpu: 2}, {work: 2h, cpu: 2}]}
    - {class: short, tasks: [{work: 10s, cpu: 4, arrival: 1795s}]}
  autoscale: {pools: [{name: p, node: {cpu: 8}, max: 1, startup: 1m}]}

examples:
  a retiring node returns for a task, and leaves in the end:
    expect: &returns {classes.short.wait.max: 5, pools.added: 1, pools.nodes: 0}
  a retiring node returns under early binding:
    set:
      policies.binding: early
      script: [{at: 0s, drain: base}, {at: 2m, uncordon: base}]
    expect: *returns
  a full pool does not wait for the timeout of the drain:
    set: {workload.1.tasks.0.arrival: 895s}
    expect: *returns
  an overdue drain ends before a node is bought:
    set: {autoscale.pools.0.max: 2}
    expect: *returns
  a node that the operator has drained does not return:
    set: {autoscale.pools.0.max: 2, script: [{at: 2m, drain: p-1}]}
    expect: &stays_drained {classes.short.wait.max: 65, pools.added: 2}
  the operator can drain a retiring node:
    set: {autoscale.pools.0.max: 2, script: [{at: 15m, drain: p-1}]}
    expect: *stays_drained
  a node returns once the operator has uncordoned it:
    set: {script: [{at: 2m, drain: p-1}, {at: 3m, uncordon: p-1}]}
    expect: *returns
  a retiring node returns for a container:
    set:
      until: 1000s
      services: [{name: web, replicas: 0, requests: {cpu: 4}}]
      script: [{at: 895s, scale: {service: web, replicas: 1}}]
    expect: {services.web.ready: 1, pools.added: 1}
  a long task does not keep other nodes from leaving:
    set: {until: 1h, autoscale.pools.0.max: 2, workload.1.tasks: [{work: 15m, cpu: 8}]}
    expect: {pools.added: 2, pools.nodes: 1}
  no node is bought outside the tier of a task:
    set:
      policies.binding: early
      workload: [{class: db, nodes: [base], binding: late, tasks: [{work: 2h, cpu: 2}, {work: 1s}]}]
    expect: {pools.added: 0}
  a node is bought only once for a task behind a blocked one:
    set:
      until: 1h
      nodes.0.cpu: 16
      workload: [{tasks: [{work: 2h, cpu: 16}, {work: 2h, cpu: 16}, {work: 1s}]}]
    expect: {pools.added: 1, pools.removed: 0}
  no container moves to the node that a task waits for:
    set:
      until: 1h
      nodes: [{cpu: 16, taints: [{key: tasks}]}]
      services: [{name: web, requests: {cpu: 2}}]
      workload: [{tasks: [{work: 2h, cpu: 16}, {work: 2h, cpu: 16}, {work: 1s, cpu: 8}]}]
      autoscale.pools.0.max: 2
    expect: {pools.added: 2, pools.removed: 0}
