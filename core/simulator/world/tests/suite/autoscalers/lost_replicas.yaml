# Eight replicas are exactly at their target when two are lost. The run ends before the failure is
# detected, so the autoscaler has no reason to act.
base:
  version: 1
  until: 95s
  nodes: [{count: 4, cpu: 4}]
  workload: [{class: r, arrivals: {deterministic: {every: 125ms}}, service: 500ms}]
  services: [{name: web, replicas: 8, requests: {cpu: 1}, placed_on: [w1, w1, w2, w2, w3, w3, w4, w4]}]
  autoscale: {services: [{service: web, class: r, max: 14, target: 50, down: {window: 0}}]}
  policies: {detect: {heartbeat: 10s, timeout: 50s}}
  script: [{at: 61s, crash: w1}]

examples:
  a node crashes:
    expect: &unchanged {autoscalers.web.changes: 0}
  a node is paused:
    set: {script: [{at: 61s, pause: w1}]}
    expect: *unchanged
  a node is cut off:
    set: {script: [{at: 61s, isolate: w1}]}
    expect: *unchanged
  a node returns just before an iteration:
    set: {script: [{at: 61s, pause: w1}, {at: 89s, resume: w1}]}
    expect: *unchanged
  the metric is concurrency:
    set: {autoscale.services.0.metric: concurrency, autoscale.services.0.target: 0.5}
    expect: *unchanged
  all nodes crash:
    set: {script: [{at: 61s, crash: w1}, {at: 61s, crash: w2}, {at: 61s, crash: w3}, {at: 61s, crash: w4}]}
    expect: *unchanged
