# The tasks of the sweep fill all four nodes, and end every 60 s.
base:
  version: 1
  until: 4h
  nodes: [{count: 4}]
  policies: {binding: late}
  batch:
    queues: [{name: small}, {name: big}]
    jobs:
      - {name: sweep, queue: small, stages: [{tasks: 200, service: 60s}]}
      - {name: hero, queue: big, arrival: 10s, stages: [{tasks: 4, gang: 4, service: 100s}]}

examples:
  a gang starts when its room is free:
    expect: &reserved {jobs.hero.wait: 50}
  a gang starts in strict order:
    set: {batch.gangs: strict}
    expect: *reserved
  a large task starts:
    set: {nodes: [{cpu: 4}], batch.jobs.1.stages: [{tasks: 1, cpu: 4, service: 100s}]}
    expect: *reserved
  a gang starts below a common max:
    set:
      nodes.0.count: 8
      batch.queues: [{name: all, max: 0.5}, {name: small, parent: all}, {name: big, parent: all}]
    expect: *reserved
  a gang keeps its reservation although its queue uses more than the other:
    set:
      nodes.0.count: 5
      batch.jobs:
        - {name: long, queue: big, stages: [{tasks: 1, service: 3h}]}
        - {name: sweep, queue: small, stages: [{tasks: 200, service: 60s}]}
        - {name: hero, queue: big, arrival: 10s, stages: [{tasks: 4, gang: 4, service: 100s}]}
    expect: *reserved
  a job of higher priority passes the reserved job of its queue:
    set:
      batch.jobs:
        - {name: sweep, queue: small, stages: [{tasks: 4, service: 60s}]}
        - {name: low, queue: big, arrival: 5s, priority: 1, stages: [{tasks: 4, gang: 4, service: 9s}]}
        - {name: hero, queue: big, arrival: 10s, stages: [{tasks: 4, gang: 4, service: 100s}]}
    expect: {jobs.hero.wait: 50, jobs.low.wait: 155}
  three queues take turns on one node:
    set:
      nodes.0.count: 1
      batch.queues: [{name: a}, {name: b}, {name: c}]
      batch.jobs:
        - {name: a, queue: a, stages: [{tasks: 50, service: 60s}]}
        - {name: b, queue: b, stages: [{tasks: 50, service: 60s}]}
        - {name: c, queue: c, stages: [{tasks: 1, service: 60s}]}
    expect: {jobs.c.wait: 120}

  guarantees divide what containers leave:
    set:
      until: 30s
      nodes.0.cpu: 2
      services: [{name: web, replicas: 4, requests: {cpu: 1}}]
      batch.reclaim: true
      batch.jobs.1.stages: [{tasks: 4, service: 100s}]
    expect: &halved {jobs.hero.wait: 0, batch.preempted: 2, queues.big.guaranteed: 0.25, queues.big.share: 0.25}
  guarantees divide what ordinary tasks leave:
    set:
      until: 30s
      nodes.0.cpu: 2
      workload: [{tasks: [{work: 1h, cpu: 2}, {work: 1h, cpu: 2}]}]
      batch.reclaim: true
      batch.jobs.1.stages: [{tasks: 4, service: 100s}]
    expect: *halved
  a max remains a share of the whole cluster:
    set:
      until: 5s
      nodes.0.cpu: 2
      services: [{name: web, replicas: 4, requests: {cpu: 1}}]
      batch.queues.0.max: 0.25
    expect: {queues.small.share: 0.25, queues.small.guaranteed: 0.25}

  a queue of weight 0 gives up everything:
    set: {batch.queues.0.weight: 0, batch.reclaim: true}
    expect: {jobs.hero.wait: 0, batch.preempted: 4, batch.done: 2, queues.small.guaranteed: 0}
  a queue of weight 0 gives way beyond the claimant's guarantee:
    set: {batch.queues: [{name: small, weight: 0}, {name: big}, {name: idle}], batch.reclaim: true}
    expect: {jobs.hero.wait: 0, batch.preempted: 4, batch.done: 2}
  a queue of weight 0 gets only idle capacity:
    set: {batch.queues.1.weight: 0}
    expect: {jobs.hero.wait: 2990}
  queues that all have weight 0 take turns:
    set: {batch.queues.0.weight: 0, batch.queues.1.weight: 0}
    expect: *reserved
