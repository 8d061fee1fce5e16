version: 1
title: Shares of tenants
summary: Two tenants share a node by weighted max-min fairness, and the one with twice the weight gets 2 of its 3 CPUs.
nodes: [{cpu: 3}]
workload:
  - class: jobs
    tasks:
      - {work: 4s, cpu: 3, tenant: research}
  - {class: reports, tasks: [{arrival: 20s, work: 1s, tenant: sales}]}
policies:
  queue: {max_min: {weighted: true}}
script:
  - {at: 1s, submit: {class: jobs, count: 4, work: 4s, tenant: research}}
  - {at: 2s, submit: {class: reports, count: 2, work: 4s, tenant: sales, weight: 2}}
expect:
  classes.reports.wait.max: 2
