title:
  en: "The troublemaker"
  zh: "捣乱的节点"
task:
  en: "Depose the leader without electing another."
  zh: "让领导者下台，但不选出新的领导者。"
rule:
  en: "Nodes ask whether they could win before they start an election (PreVote)."
  zh: "节点发起选举前，先询问自己能否当选（预投票）。"
hints:
  - en: "Even a lost election raises the term."
    zh: "即使选举失败，任期也会增加。"
  - en: "Time out a node while it is cut off, and then let it back in."
    zh: "先隔开一个节点并让它超时，再让它回到集群。"
scenario:
  version: 1
  title: The troublemaker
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
  nodes: []
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [partition, timeout, heal]
inputs_max: 20
par: 3
reach:
  - when: n1 leads and (term of n2 >= 2 or term of n3 >= 2)
    say: {en: "A node is in a later term than the leader", zh: "有节点的任期比领导者的更新"}
  - when: no leader
    say: {en: "Nobody leads", zh: "没有领导者"}
never:
  - when: term of leader >= 2
    say: {en: "No new leader is elected", zh: "不选出新的领导者"}
ending:
  set: [control.raft.pre_vote=true]
  say:
    en: "With PreVote, a node raises its term only after a majority says that it could win. A node that is cut off can no longer depose the leader."
    zh: "有了预投票，节点要等多数派确认它能当选，才会增加任期。被隔开的节点再也不能把领导者赶下台。"
