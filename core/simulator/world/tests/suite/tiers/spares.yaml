# A primary and a warm spare, which takes over in 30 s and lacks 5 s of writes.
base:
  version: 1
  until: 100s
  nodes: [{count: 2}]
  redundancy: {needed: 1, mttf: 100000h, repair: 1h}
  policies: {standby: warm, detect: {heartbeat: 1s, timeout: 3s}}

examples:
  an isolated primary is replaced:
    set: {script: [{at: 10s, isolate: w1}]}
    expect: {availability.failovers: [1, 1], availability.mttr: [30, 30]}
  an isolated primary is replaced without a detector:
    set: {policies: {standby: warm}, script: [{at: 10s, isolate: w1}]}
    expect: {availability.failovers: [1, 1], availability.mttr: [30, 30]}
  the takeover begins with the drain:
    set: {policies.heal: drain, script: [{at: 10s, warn: {node: w1, for: 80s}}]}
    expect: {availability.failovers: [1, 1], availability.mttr: [30, 30]}
  an ejected primary is replaced:
    set: {policies.standby: hot, policies.heal: {consecutive_errors: {max_percent: 50}}, errors: {nodes: {w1: 1}},
          workload: [{arrivals: {deterministic: {every: 1s}}, service: 10ms}]}
    expect: {availability.failovers: [1, 1], availability.mttr: [3, 3], clients.failed: [8, 8]}
  a primary that resumes before the spare is ready goes on serving:
    set: {script: [{at: 10s, stall: {node: w1, for: 1s}}]}
    expect: {availability.failovers: [0, 0], availability.rpo: [0, 0], availability.mttr: [1, 1]}
  a spare that is ready at once waits for the detector:
    set: {policies.standby: {warm: {takeover: 0s}}, script: [{at: 10s, stall: {node: w1, for: 1s}}]}
    expect: {availability.failovers: [0, 0]}
  a lone unit does not take over from itself after a pause:
    set: {nodes.0.count: 1, policies.standby: cold, script: [{at: 10s, stall: {node: w1, for: 1s}}]}
    expect: {availability.mttr: [1, 1], availability.rpo: [0, 0]}
  a pause does not start a takeover again:
    set: {script: [{at: 10s, crash: w1}, {at: 30s, stall: {node: w2, for: 1s}}]}
    expect: {availability.mttr: [30, 30]}
  a replacement becomes the unit:
    set: {nodes.0.count: 1, policies.heal: {replace: {after: 7s}}, script: [{at: 10s, crash: w1}]}
    expect: {availability.failovers: [1, 1], availability.mttr: [39, 41]}
  each tier gets a serving unit and its own spare:
    set: {nodes: [{name: web, count: 3}, {name: db, count: 2}], redundancy.needed: 2, script: [{at: 10s, crash: db1}],
          workload: [{class: web, nodes: [web], arrivals: {deterministic: {every: 1s}}, service: 1ms, timeout: 100ms, calls: db},
                     {class: db, nodes: [db], service: 1ms}]}
    expect: {availability.measured: [0.7, 0.7], clients.success: [0.68, 0.72]}
  a spare of another tier ends no outage:
    set: {nodes: [{name: web, count: 3}, {name: db}], redundancy.needed: 2, script: [{at: 10s, crash: db}, {at: 50s, restart: db}],
          workload: [{class: web, nodes: [web], arrivals: {deterministic: {every: 1s}}, service: 1ms, timeout: 100ms, calls: db},
                     {class: db, nodes: [db], service: 1ms}]}
    expect: {availability.measured: [0.299, 0.301], clients.success: [0.28, 0.32]}
  a primary that has lost its container is replaced:
    set: {services: [{name: api, replicas: 2, placed_on: [w1, w2]}], script: [{at: 10s, drain: w1}, {at: 20s, uncordon: w1}],
          workload: [{class: api, served_by: api, arrivals: {deterministic: {every: 1s}}, service: 1ms, timeout: 100ms}]}
    expect: {availability.measured: [0.7, 0.7], clients.success: [0.68, 0.72]}
  a spare takes over from an ejected container:
    set: {services: [{name: api, replicas: 2, placed_on: [w1, w2]}], script: [{at: 10s, set_errors: {nodes: {w1: 1}}}],
          policies.heal: {consecutive_errors: {max_percent: 50, base: 200s}},
          workload: [{class: api, served_by: api, arrivals: {deterministic: {every: 100ms}}, service: 1ms, timeout: 100ms}]}
    expect: {availability.measured: [0.7, 0.7], clients.success: [0.68, 0.72]}
  an added worker counts as serving:
    set: {nodes.0.count: 1, script: [{at: 10s, crash: w1}, {at: 30s, add_node: {}}]}
    expect: {availability.mttr: [20, 20]}
  # The zone is up for 2 hours of 3.
  neither a restart nor a replacement repairs a zone:
    set: {until: 100h, redundancy.zone_mttf: 2h, policies: {standby: hot, detect: {heartbeat: 2m, timeout: 5m},
          heal: [restart, {replace: {after: 30m, machines: 10}}]}}
    expect: {availability.measured: [0.55, 0.78]}
  # Both regions are down for (1/31)² of the time.
  the formula counts overlapping outages of regions:
    set: {nodes: [{count: 2, region: eu}, {count: 2, region: us}], redundancy.region_mttf: 30h, policies: {standby: active_active}}
    expect: {availability.formula: [0.998959, 0.99896]}
  # Each unit is one zone of one region, so the service needs any zone and any region: (1 - 1/4)².
  the formula counts zones that span regions:
    set: {nodes: [{region: eu, labels: {zone: a}}, {region: eu, labels: {zone: b}},
                  {region: us, labels: {zone: a}}, {region: us, labels: {zone: b}}],
          redundancy.region_mttf: 1h, redundancy.zone_mttf: 1h, policies: {standby: active_active}}
    expect: {availability.formula: [0.56249, 0.5625]}
