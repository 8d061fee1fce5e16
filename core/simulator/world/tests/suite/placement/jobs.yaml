base:
  version: 1
  until: 2h
  nodes: [{count: 4, cpu: 2}]
  policies: {binding: late}
  batch: {jobs: [{name: j, stages: [{tasks: 8, service: 60s}]}]}

examples:
  tasks spread under processor sharing:
    set: {policies.queue: processor_sharing}
    expect: &spread {jobs.j.turnaround: 60}
  a gang spreads under processor sharing:
    set: {policies.queue: processor_sharing, batch.jobs.0.stages.0.gang: 8}
    expect: *spread
  a gang that holds its members one by one spreads:
    set: {policies.queue: processor_sharing, batch.jobs.0.stages.0.gang: 8, batch.gangs: one_by_one}
    expect: *spread
  tasks do not crowd the holders of their blocks:
    set: {policies.queue: processor_sharing, batch.jobs.0.stages.0.input: {size: 1, replicas: 1}}
    expect: *spread
  tasks avoid the cores that an ordinary task uses:
    set:
      policies.queue: processor_sharing
      nodes.0.count: 5
      workload: [{tasks: [{work: 1h, cpu: 2}]}]
    expect: *spread
  an overload follows the sizes of the nodes:
    set: {policies.queue: processor_sharing, nodes: [{cpu: 1}, {cpu: 3}]}
    expect: {jobs.j.turnaround: 120}

  # The copies are made after 60 s, and start when the other tasks end at 100 s.
  copies go before a job of lower priority:
    set:
      nodes.0.count: 10
      batch.speculate: true
      batch.jobs:
        - {name: j, stages: [{tasks: 20, service: 100s}]}
        - {name: later, arrival: 10s, priority: 5, stages: [{tasks: 100, service: 100s}]}
      script: [{at: 0s, slow: {node: w3, factor: 0.05}}]
    expect: {jobs.j.turnaround: 200}
  # The four copies start at the check at 60 s.
  equally slow tasks are copied although they exceed a quarter:
    set:
      nodes: [{count: 3, cpu: 8}]
      batch.speculate: true
      batch.late: {copies: 1}
      batch.jobs.0.stages: [{tasks: 12, service: 2m}]
      script: [{at: 0s, slow: {node: w1, factor: 0.1}}]
    expect: {jobs.j.turnaround: 180, batch.speculative_copies: 4}
  equally fast tasks are not copied:
    set: {batch.speculate: true, batch.jobs.0.stages: [{tasks: 4, service: 10m}]}
    expect: {batch.speculative_copies: 0}
