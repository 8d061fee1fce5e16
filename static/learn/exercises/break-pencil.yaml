title:
  en: "Written in pencil"
  zh: "铅笔写的字"
task:
  en: "Make a node erase an entry from its log."
  zh: "让一个节点从日志中擦掉一个条目。"
hints:
  - en: "A leader that is cut off still accepts tasks."
    zh: "被隔开的领导者仍然会接收任务。"
  - en: "Elect another leader before you heal the network."
    zh: "先选出另一个领导者，再恢复网络。"
scenario:
  version: 1
  title: Written in pencil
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
  network: {latency: {fixed: 50ms}}
  nodes: [{count: 2, cpu: 1}]
  # This source never starts. It defines the task that the player sends.
  workload: [{class: web, arrivals: {deterministic: {every: 4s}}, service: {fixed: 1s}, start: 1h}]
  policies: {detect: {heartbeat: 5s, timeout: 60s}}
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [partition, timeout, heal, submit]
inputs_max: 20
par: 4
# Time waits before the gateway sends the task again, because its repeats would look like erased entries.
wait: [on drop and log of leader > commit of leader and control.term < 2]
reach:
  - when: on drop and log of leader > commit of leader
    say: {en: "A new entry does not reach every node", zh: "新条目没能到达所有节点"}
  - when: term of leader >= 2
    say: {en: "A new leader is elected", zh: "选出新的领导者"}
  - when: on overwrite
    say: {en: "A node erases an entry", zh: "一个节点擦掉了条目"}
ending:
  say:
    en: "The erased entry was never committed, so no promise was broken. The gateway sends a task again until it is committed."
    zh: "被擦掉的条目从未提交，所以没有违背任何承诺。网关会重发任务，直到它被提交。"
