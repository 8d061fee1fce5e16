title:
  en: "Two votes each"
  zh: "一人两票"
task:
  en: "Get two leaders in the same term."
  zh: "让同一任期出现两个领导者。"
rule:
  en: "Nodes vote only once in a term."
  zh: "每个节点在一个任期内只投一票。"
hints:
  - en: "Time out a node to start an election."
    zh: "让一个节点超时，它就会发起选举。"
  - en: "Start a second election before the first one ends."
    zh: "趁第一场选举还没结束，发起第二场。"
scenario:
  version: 1
  title: Two votes each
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
      mistake: vote_twice
  network: {latency: {fixed: 50ms}}
  nodes: []
at: 2s
may: [timeout]
inputs_max: 20
par: 2
wait: [on election]
reach:
  - when: two candidates
    say: {en: "Two nodes ask for votes", zh: "两个节点同时拉票"}
  - when: two leaders and on violation
    say: {en: "Two nodes win the same term", zh: "两个节点在同一任期当选"}
ending:
  set: [control.raft.mistake=none]
  say:
    en: "Any two majorities share a node. That node votes only once, so only one candidate can win a term."
    zh: "任意两个多数派都有共同的节点。这个节点只投一票，所以一个任期只有一个候选人能当选。"
