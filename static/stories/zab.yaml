version: 1
title:
  en: How Zab differs from Raft
  zh: Zab 与 Raft 有何不同
scenario:
  version: 1
  seed: 3
  until: 60s
  control: {zab: {nodes: 3}}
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
      en: Zab, the protocol of ZooKeeper, has one leader like Raft. Its terms are called epochs.
      zh: ZooKeeper 的协议 Zab 和 Raft 一样只有一个领导者，只是任期叫作“纪元”。
  - when: log of n1 >= 1
    after: 5ms
    say:
      en: n1 proposes a write to its followers, much as Raft’s leader would.
      zh: n1 向跟随者提议一次写入，这和 Raft 的领导者差不多。
  - when: on commit
    after: 5ms
    say:
      en: Once a majority has it, n1 sends Commit. Raft would put that news in its next AppendEntries.
      zh: 多数节点存下之后，n1 专门发出 Commit。Raft 则会让下一条 AppendEntries 捎带这个消息。
  - when: n1 is down
    after: 166ms
    point: n2
    say:
      en: "n1 crashes. n2 notices first, but does not ask for votes: it announces its own."
      zh: n1 宕机。n2 最先察觉，但它不去拉票，而是公布自己投给了谁。
  - after: 50ms
    point: n2
    say:
      en: n2 changes its vote to n3, for its equal log and higher ID. Raft allows one vote per term.
      zh: n2 改投 n3：两者日志一样新，而 n3 的编号更大。在 Raft 中，同一任期内不能改票。
  - after: 30ms
    point: n3
    say:
      en: n3 is elected, but cannot lead yet. First a majority must promise to follow a new epoch.
      zh: n3 当选了，但还不能领导：先要让多数节点承诺接受新的纪元。
  - after: 20ms
    point: n3
    say:
      en: Then n3 brings its follower’s log in line with its own. Raft does that while it already leads.
      zh: 接着，n3 让跟随者的日志与自己一致。Raft 则是先上任，再边工作边修复日志。
  - when: on leader change
    point: leader
    say:
      en: "{leader} leads only after election, discovery and syncing. Raft needs just the election."
      zh: 经过选举、发现、同步三个阶段，{leader} 才开始领导。Raft 只需选举。
    button:
      en: Try it beside Raft
      zh: 与 Raft 并排比较
