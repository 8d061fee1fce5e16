# Messages belong to their queue. Three are queued at 10, 20 and 30 ms, and the only consumer needs
# 1 s for each.
base:
  version: 1
  until: 20s
  nodes: [{name: web}, {name: mail}]
  workload:
    - {class: web, nodes: [web], tasks: [{work: 10ms}, {work: 10ms}, {work: 10ms}], calls: [{class: mail, async: true}]}
    - {class: mail, nodes: [mail], service: 1s, threads: 1, binding: late}

examples:
  the clients' timeout and retries do not repeat a message:
    set: {policies: {client: {timeout: 500ms}, retry: fixed}}
    expect: {layers.mail.answered: 3, layers.mail.attempts: 3}
  the clients' deadline and cancellation do not end a message:
    set: {policies.client: {timeout: 500ms, deadline: 700ms, cancel: true, propagate: true}}
    expect: {layers.mail.answered: 3}
  the clients' retries do not repeat a message that failed:
    set: {policies.retry: fixed, errors.nodes: {mail: 1}}
    expect: {layers.mail.attempts: 3, layers.mail.failed: 3}
  the clients' guards do not count the backlog:
    set: {policies.guard: {bulkhead: {calls: 1}}, workload.0.guard: []}
    expect: {layers.mail.answered: 3}
  a message holds no connection:
    set: {workload.1.pool: 1, script: [{at: 100ms, crash: web}]}
    expect: {layers.mail.answered: 3}
  isolating the producer does not stop the consumer:
    set: {script: [{at: 100ms, isolate: web}]}
    expect: {layers.mail.answered: 3}
  a message is retried after its producer has crashed:
    set: {workload.1.retry: {fixed: {attempts: 2}}, errors.nodes: {mail: 1}, script: [{at: 100ms, crash: web}]}
    expect: {layers.mail.attempts: 6}
  a message is retried while its producer is paused:
    set: {workload.1.retry: {fixed: {attempts: 2}}, errors.nodes: {mail: 1}, script: [{at: 100ms, pause: web}]}
    expect: {layers.mail.failed: 3, layers.mail.attempts: 6}
  the wait in the queue does not count towards the visibility timeout:
    set: {workload.1.timeout: 1.5s}
    expect: {layers.mail.answered: 3}
  the visibility timeout hands the message of a paused consumer to another:
    set: {nodes.1.count: 2, workload.1.timeout: 1.5s, workload.1.retry: {fixed: {attempts: 2}},
          script: [{at: 100ms, pause: mail1}]}
    expect: {layers.mail.answered: 3, layers.mail.attempts: 4}
  a message that is delivered again after a crash gets a new visibility timeout:
    set: {workload.1.timeout: 1.5s, script: [{at: 900ms, crash: mail}, {at: 1s, restart: mail}]}
    expect: {layers.mail.answered: 3, layers.mail.attempts: 3, layers.mail.calls.sent: 4}
