title:
  en: "Two crowns"
  zh: "两顶王冠"
task:
  en: "Make two nodes believe that they lead."
  zh: "让两个节点都以为自己是领导者。"
hints:
  - en: "A leader steps down only when it hears of a later term."
    zh: "领导者只有得知更新的任期才会退位。"
  - en: "Draw a line that leaves n1 on the smaller side. Then time out a node on the other side."
    zh: "画一条线，把 n1 隔在节点较少的一侧，再让另一侧的节点超时。"
scenario:
  version: 1
  title: Two crowns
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
  network: {latency: {fixed: 50ms}}
  nodes: []
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [partition, timeout, heal]
inputs_max: 20
par: 2
reach:
  - when: on drop
    say: {en: "The network loses a message", zh: "网络丢失了消息"}
  - when: two leaders and on commit
    say: {en: "Two nodes wear a crown, and one commits", zh: "两个节点都戴着王冠，其中一个还能提交"}
ending:
  do: [{heal: all}]
  say:
    en: "The two led different terms, and only one had a majority. The other steps down when it hears of the later term."
    zh: "两个领导者的任期不同，而且只有一个拥有多数派。另一个得知更新的任期后就会退位。"
