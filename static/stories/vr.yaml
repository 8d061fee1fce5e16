version: 1
title:
  en: How Viewstamped Replication differs from Raft
  zh: Viewstamped Replication 与 Raft 有何不同
scenario:
  version: 1
  seed: 3
  until: 60s
  control: {vr: {nodes: 3}}
  nodes: []
  network: {latency: {fixed: 10ms}}
  script:
    - {at: 0s, timeout: n1}
    - {at: 1s, write: a}
    - {at: 1100ms, crash: leader}
exact: true
steps:
  - after: 990ms
    show: [roles, terms, messages, votes, logs, commit]
    point: leader
    say:
      en: Here a leader is called a primary, and a term a view. n1 got view 0 without an election.
      zh: 在这个协议里，领导者叫“主节点”，任期叫“视图”。n1 不经选举就是视图 0 的主节点。
  - when: log of n1 >= 1
    after: 5ms
    say:
      en: n1 sends a write to the backups in Prepare, much as Raft does in AppendEntries.
      zh: n1 用 Prepare 把写入发给备份节点，这和 Raft 的 AppendEntries 差不多。
  - when: n1 is down
    point: n2
    say:
      en: "n1 crashes. Its successor is already known: the nodes take turns, so view 1 belongs to n2."
      zh: n1 宕机。继任者早已确定：节点轮流当主节点，视图 1 轮到 n2。
  - after: 160ms
    point: n3
    say:
      en: n3 notices first. In Raft it would ask for votes, but here it only calls for the next view.
      zh: n3 最先察觉。在 Raft 中它会为自己拉票，在这里它只是呼吁进入下一个视图。
  - after: 20ms
    point: n2
    say:
      en: n3 sends its log to n2, which will take the newest. Raft instead elects a node that has it already.
      zh: n3 把日志发给 n2，由 n2 选用最新的一份。Raft 则直接选出日志够新的节点。
  - when: on leader change
    after: 5ms
    point: leader
    say:
      en: "{leader} starts view 1 with that log. Nobody competed, so no vote could be split."
      zh: "{leader} 带着这份日志开启视图 1。没有人竞选，也就不会出现选票瓜分。"
    button:
      en: Try it beside Raft and Zab
      zh: 与 Raft、Zab 并排比较
