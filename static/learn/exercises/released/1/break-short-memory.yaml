title:
  en: "A short memory"
  zh: "健忘的节点"
task:
  en: "Get two leaders in one term by making a node forget its vote."
  zh: "让一个节点忘掉自己投过的票，使同一任期出现两个领导者。"
rule:
  en: "Nodes keep their votes on disk."
  zh: "节点把投票记录保存在磁盘上。"
hints:
  - en: "Only n2 can hear both of the others."
    zh: "只有 n2 能同时联系到另外两个节点。"
  - en: "Crash n2 after it votes, but before it stores the leader’s first entry."
    zh: "在 n2 投票之后、保存领导者的第一个条目之前，让它宕机。"
scenario:
  version: 1
  title: A short memory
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
      mistake: vote_forgotten
  network: {latency: {fixed: 50ms}}
  nodes: []
  script: [{at: 10ms, partition: [[n1], [n3]]}]
at: 2s
may: [crash, restart, timeout]
inputs_max: 20
par: 4
wait: [on leader change, on restart]
reach:
  - when: 1 leader
    say: {en: "A node is elected", zh: "一个节点当选"}
  - when: on restart
    say: {en: "A node crashes and restarts", zh: "一个节点宕机后重启"}
  - when: two leaders and on violation
    say: {en: "Another node wins the same term", zh: "另一个节点在同一任期当选"}
never:
  - when: log of n2 >= 1 and control.broken < 1
    say: {en: "n2’s log is empty until the second win", zh: "第二次当选之前，n2 的日志保持为空"}
ending:
  set: [control.raft.mistake=none]
  say:
    en: "A node writes its vote to disk before it answers. After a restart it finds the vote there, and does not vote again in that term."
    zh: "节点先把选票写入磁盘再答复。重启后它能读到这张选票，就不会在同一任期再投一次。"
