scenario:
  version: 1
  seed: 2
  until: 90s
  nodes: [{count: 1}]
  workload:
    - {class: requests, arrivals: {poisson: {rate: 7}}, service: {fixed: 100ms}}
  policies:
    client: {timeout: 1500ms}
    retry: {fixed: {attempts: 2, base: 0}}
student_seeds: [101, 102, 103, 104, 105, 106, 107, 108, 109, 111, 112, 113]
may: [pause, resume, set_queue]
inputs_max: 4
reach:
  - {when: "queue of w1 >= 80 and w1 is up"}
end:
  - {when: "clients.time_since_outage >= 10"}
