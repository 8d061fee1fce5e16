# Worked examples of critical paths. Each expects the path of the request that it names.
base:
  version: 1
  until: 20s
  nodes: [{name: web, cpu: 4}, {name: db}, {name: api, count: 2, cpu: 4}]
  workload:
    - {class: web, nodes: [web], calls: db, tasks: [{work: 10ms}]}
    - {class: db, nodes: [db], service: {fixed: 100ms}}
    - {class: api, nodes: [api], service: {fixed: 30ms}}
    - {class: late, nodes: [web], calls: [db, api], tasks: [{arrival: 20s, work: 1ms}]}
examples:
  calls in sequence:
    set: {workload.0.calls: [db, api]}
    expect: {slowest: "web Work 10ms, db Work 100ms, api Work 30ms"}
  each message crosses the network:
    set: {network.latency: 1ms}
    expect: {slowest: "web Network 2ms, web Work 10ms, db Network 1ms, db Work 100ms, db Network 1ms, web Network 2ms"}
  the slower of parallel calls:
    set: {workload.0.calls: [{class: db, parallel: true}, {class: api, parallel: true}]}
    expect: {slowest: "web Work 10ms, db Work 100ms"}
  an asynchronous call is not waited for:
    set: {workload.0.calls: [{class: db, async: true}, api]}
    expect: {slowest: "web Work 10ms, api Work 30ms"}
  an optional call that times out:
    set: {workload.0.calls: [{class: db, optional: true}, api], workload.1.timeout: 40ms}
    expect: {slowest: "web Work 10ms, db Work 40ms, api Work 30ms"}
  a retry queues behind the abandoned attempt:
    set: {workload.1.timeout: 60ms, workload.1.retry: {fixed: {attempts: 2, base: 15ms}}}
    expect: {failed: "web Work 10ms, db Work 60ms, db Backoff 15ms, db Queue 25ms, db Work 35ms"}
  attempts that fail at once:
    set: {errors: {rate: 1, fast: true}, workload.1.retry: {fixed: {attempts: 3, base: 15ms}}}
    expect: {failed: "web Work 10ms, db Backoff 15ms, db Backoff 15ms"}
  a timeout cuts the calls short:
    set: {workload.0.timeout: 50ms}
    expect: {failed: "web Work 10ms, db Work 40ms"}
  a hedge that loses:
    set: {workload.0.calls: api, workload.2.retry: {hedge: {delay: 20ms}}}
    expect: {slowest: "web Work 10ms, api Work 30ms"}
  a hedge that wins:
    set: {workload.0.calls: api, workload.2.retry: {hedge: {delay: 20ms}},
          script: [{at: 15ms, pause: api1}, {at: 1s, resume: api1}]}
    expect: {slowest: "web Work 10ms, api Work 5ms, api ReplicaDown 15ms, api Work 30ms"}
  waiting for a thread:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.0.threads: 1}
    expect: {slowest: "web Queue 110ms, web Work 10ms, db Work 100ms"}
  waiting for a connection:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.0.calls: [{class: db, connections: 1}]}
    expect: {slowest: "web Work 10ms, db Connection 100ms, db Work 100ms"}
  waiting in a shared queue:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.1.binding: late}
    expect: {slowest: "web Work 10ms, db Queue 100ms, db Work 100ms"}
  waiting at a bulkhead:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.1.guard: {bulkhead: {calls: 1, wait: 1s}}}
    expect: {slowest: "web Work 10ms, db Guard 100ms, db Work 100ms"}
  a leaky bucket before a call:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.1.admit: {leaky_bucket: {rate: 5}}}
    expect: {slowest: "web Work 10ms, db Admission 200ms, db Work 100ms"}
  a leaky bucket at the gateway:
    set: {workload.0.tasks: [{work: 10ms}, {work: 10ms}], workload.0.admit: {leaky_bucket: {rate: 5}}}
    expect: {slowest: "web Admission 200ms, web Work 10ms, db Work 100ms"}
  a coalesced miss:
    set: {workload.0.tasks: [{work: 10ms, key: a}, {work: 30ms, key: a}], workload.0.cache: {capacity: 1, coalesce: true}}
    expect: {R2: "web Work 30ms, web CoalescedMiss 80ms"}
  input and output:
    set: {workload.1.io: {every: 60ms, length: 5ms}}
    expect: {slowest: "web Work 10ms, db Work 60ms, db Io 5ms, db Work 40ms"}
  a paused caller:
    set: {script: [{at: 50ms, pause: web}, {at: 200ms, resume: web}]}
    expect: {slowest: "web Work 10ms, db Work 100ms, web ReplicaDown 90ms"}
  a crashed caller starts again:
    set: {script: [{at: 50ms, crash: web}, {at: 200ms, restart: web}]}
    expect: {slowest: "web Work 10ms, db Work 40ms, web ReplicaDown 150ms, web Work 10ms, db Work 100ms"}
  a partition that lasts to the end:
    set: {script: [{at: 5ms, partition: [[web], [db]]}]}
    expect: {R1: "web Work 10ms, db Network 19.99s"}
  three log entries, and none for the call:
    set: {control: {raft: {nodes: 1, sync: 2ms}}, network.latency: 0, workload.0.tasks.0.arrival: 5s}
    expect: {slowest: "web ControlPlane 4ms, web Work 10ms, db Work 100ms, web ControlPlane 2ms"}
