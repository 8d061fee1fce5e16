title:
  en: "Old news"
  zh: "旧闻"
task:
  en: "Elect a second leader, and read an answer that is out of date."
  zh: "再选出一个领导者，然后读到一个过时的答复。"
rule:
  en: "A read is answered only after a majority confirms the leader."
  zh: "多数派确认了领导者之后，才答复读请求。"
hints:
  - en: "Begin as in “Two crowns”."
    zh: "开局和“两顶王冠”一样。"
  - en: "Send a task, and then read from the leader that missed it."
    zh: "发送一个任务，再向错过它的那个领导者读取。"
scenario:
  version: 1
  title: Old news
  until: 2m
  seed: 1
  control:
    raft:
      nodes: 3
      election_timeout_min: 10m
      election_timeout_max: 20m
      heartbeat: 800ms
      pre_vote: false
      check_quorum: false
      leader_stickiness: false
      pipelining: false
      reads: local
  network: {latency: {fixed: 50ms}}
  nodes: [{count: 2, cpu: 1}]
  # This source never starts. It defines the task that the player sends.
  workload: [{class: web, arrivals: {deterministic: {every: 4s}}, service: {fixed: 1s}, start: 1h}]
  policies: {detect: {heartbeat: 5s, timeout: 60s}}
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [partition, timeout, submit, read]
inputs_max: 20
par: 4
reach:
  - when: two leaders and on commit
    say: {en: "Two nodes wear a crown", zh: "两个节点都戴着王冠"}
  - when: two leaders and 1 worker busy
    say: {en: "The new leader commits a task", zh: "新领导者提交了任务"}
  - when: control.reads >= 1 and control.stale_reads >= 1
    say: {en: "A node gives an outdated answer", zh: "一个节点给出过时的答复"}
ending:
  set: [control.raft.reads=read_index]
  say:
    en: "Before a read is answered, the leader asks a majority whether it still leads. A node that is cut off never gets that confirmation, so it gives no answer."
    zh: "答复之前，领导者要向多数派确认自己仍是领导者。被隔开的节点得不到这个确认，也就不会答复。"
