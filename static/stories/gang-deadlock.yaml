version: 1
title:
  en: Why does nothing run on a full cluster?
  zh: 集群占满了，为何没有作业在运行？
scenario: gang-deadlock
exact: true
steps:
  - after: 2500ms
    say:
      en: All eight processors are busy. Jobs A and B each need six of them at the same time.
      zh: 八个处理器都在忙。作业 A 和 B 各需要同时使用六个。
  - when: jobs.A.held >= 1
    say:
      en: A processor comes free. A cannot start with one, but holds on to it.
      zh: 一个处理器空出来。A 只有一个还不能开始，但先把它占住。
  - when: jobs.B.held >= 1
    say:
      en: The next one goes to B, which holds on to it too.
      zh: 下一个分给 B，B 也把它占住。
  - when: jobs.B.held >= 4
    say:
      en: Soon each holds four and waits for the other’s. The cluster is full, and nothing runs.
      zh: 很快它们就各占四个，都在等对方让出。集群占满了，却什么也没运行。
  - after: 20s
    say:
      en: This deadlock never ends. If a job got all six or none, they would run one after the other.
      zh: 这个死锁永远解不开。如果六个要么全给、要么不给，它们就能先后跑完。
    button:
      en: Try all or none
      zh: 试试要么全给、要么不给
