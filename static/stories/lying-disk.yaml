version: 1
title:
  en: What if a disk lies?
  zh: 磁盘谎报写入成功会怎样？
scenario: lying-disk
exact: true
steps:
  - when: n1 leads
    after: 1s
    show: [logs, commit, roles, terms, messages, votes]
    point: n1
    say:
      en: n1 leads, and commits an entry once two of the three nodes have it on disk.
      zh: n1 是领导者。三个节点中有两个把条目写入磁盘，它就提交。
  - when: log of n1 > log of n3 and time >= 2.5s
    point: n3
    say:
      en: n3 is cut off and falls behind, so every commit relies on n2.
      zh: n3 被隔离，日志逐渐落后，此后每次提交都要靠 n2。
  - when: time >= 5.5s
    point: n2
    say:
      en: "n2’s disk begins to lie: it reports writes as stored while they are only in its cache."
      zh: n2 的磁盘开始说谎：数据还在缓存里，它就报告已经落盘。
  - when: n2 is down
    point: n2
    say:
      en: n2 crashes and loses 64 writes. That leaves some committed entries only on n1.
      zh: n2 宕机，丢失 64 次写入。于是一些已提交的条目只剩 n1 还有。
  - when: on restart
    point: n1
    say:
      en: n2 restarts and can reach n3, but now n1 is cut off.
      zh: n2 重启后连上了 n3，可这回 n1 被隔离了。
  - when: on violation
    point: leader
    say:
      en: "{leader} is elected without those entries. Raft is only safe if disks keep their word."
      zh: "{leader} 缺少那些条目，却当选了。磁盘说话算数，Raft 才安全。"
    button:
      en: Try an honest disk
      zh: 试试不说谎的磁盘
