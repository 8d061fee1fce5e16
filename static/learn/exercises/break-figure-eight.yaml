title:
  en: "Figure 8"
  zh: "论文图 8"
task:
  en: "Get the entry of term 2 committed, and then erase it."
  zh: "先让任期 2 的条目被提交，再把它擦掉。"
rule:
  en: "A leader counts copies only for entries of its own term."
  zh: "领导者只靠统计副本数来提交自己任期的条目。"
hints:
  - en: "n5 beats every log that ends in term 2, so keep its log as it is. Once a majority stores an entry of term 4, it is too late: undo."
    zh: "n5 的日志比所有止于任期 2 的日志都新，所以别让它被改写。一旦多数节点存下任期 4 的条目就来不及了，只能撤销。"
  - en: "Time out n1, and cut its wire to n5 once it leads. Cut n1 off once it commits, and time out n5."
    zh: "让 n1 超时，它一当选就剪断它与 n5 的连线。它一提交就把它隔开，再让 n5 超时。"
scenario:
  version: 1
  title: Figure 8
  until: 2m
  seed: 1
  control:
    raft:
      nodes: 5
      election_timeout_min: 10m
      election_timeout_max: 20m
      heartbeat: 800ms
      pre_vote: false
      check_quorum: false
      leader_stickiness: false
      pipelining: false
      mistake: commit_old_term
      append_entries_max: 1
  network: {latency: {fixed: 50ms}}
  nodes: []
  logs: {n1: [1, 2], n2: [1, 2], n3: [1], n4: [1], n5: [1, 3]}
at: 2s
may: [partition, timeout, heal]
inputs_max: 20
par: 4
wait: [on leader change, on commit]
reach:
  - when: n1 leads or n2 leads
    say: {en: "A node with that entry is elected", zh: "有这个条目的节点当选"}
  - when: n1 leads and commit of n1 >= 2 or n2 leads and commit of n2 >= 2
    say: {en: "The entry is committed", zh: "条目被提交"}
  - when: on violation
    say: {en: "A node without the entry is elected", zh: "没有这个条目的节点当选"}
  - when: on overwrite
    say: {en: "The entry is erased", zh: "条目被擦掉"}
never:
  - when: on overwrite and control.broken < 1
    say: {en: "Nothing is erased before that election", zh: "那次当选之前，没有条目被擦掉"}
ending:
  set: [control.raft.mistake=none]
  say:
    en: "An old entry can be erased even after a majority has stored it. A leader therefore commits it only together with an entry of its own term."
    zh: "旧任期的条目即使已存到多数派上，仍可能被擦掉。所以领导者只会连同自己任期的条目一起提交它。"
