title:
  en: "Standstill"
  zh: "停摆"
task:
  en: "Stop all commits with as few crashes as you can."
  zh: "用尽量少的宕机，让集群再也无法提交。"
hints:
  - en: "A crashed leader is soon replaced."
    zh: "领导者宕机后，很快会有节点接替。"
  - en: "An entry needs a majority of all five nodes, whether they are up or not."
    zh: "提交一个条目需要全部五个节点中的多数，宕机的节点也计入总数。"
scenario:
  version: 1
  title: Standstill
  until: 3m
  seed: 1
  control:
    raft:
      nodes: 5
      election_timeout_min: 2s
      election_timeout_max: 4s
      heartbeat: 800ms
      pre_vote: false
      check_quorum: false
      leader_stickiness: false
      pipelining: false
  network: {latency: {fixed: 50ms}}
  nodes: [{count: 2, cpu: 1}]
  workload: [{class: web, arrivals: {deterministic: {every: 4s}}, service: {fixed: 1s}, start: 1s}]
  policies: {detect: {heartbeat: 5s, timeout: 60s}}
  script: [{at: 10ms, timeout: n1}]
at: 2s
may: [crash]
inputs_max: 20
par: 3
turn: 12s
reach:
  - when: 1 control node down and on commit
    say: {en: "See that one crash is not enough", zh: "先看到：只宕机一个还不够"}
  - when: 3 control nodes down
    say: {en: "No entry can be committed any more", zh: "再也无法提交任何条目"}
ending:
  do: [{restart: n1}, {restart: n2}, {restart: n3}, {restart: n4}, {restart: n5}]
  say:
    en: "Without a majority, here 3 of 5 nodes, Raft stops, but it loses nothing. Once the nodes are back, it commits again."
    zh: "没有多数派（这里是 5 个节点中的 3 个），Raft 会停下来，但不会丢失任何数据。节点恢复后，它又能继续提交。"
