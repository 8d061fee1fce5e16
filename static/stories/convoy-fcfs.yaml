version: 1
title:
  en: What if the long task goes first?
  zh: 长任务排在最前面会怎样？
scenario: convoy-fcfs
exact: true
steps:
  - point: P1
    say:
      en: Three tasks arrive together. P1 needs 24 s and happens to be first, so it runs.
      zh: 三个任务同时到达。P1 需要 24 秒，碰巧排在最前，于是先运行。
  - after: 12s
    point: P2
    say:
      en: P2 and P3 need only 3 s each, yet they have to wait while P1 runs on.
      zh: P2 和 P3 各自只要 3 秒，却只能看着 P1 一直运行。
  - when: task P2 running
    point: P2
    say:
      en: P2 starts only when P1 is done, after waiting eight times as long as it runs.
      zh: P1 结束后 P2 才能开始，等待的时间是运行时间的八倍。
  - when: task P3 finished
    say:
      en: The mean wait comes to 17 s. What if the short tasks went first?
      zh: 算下来，平均要等 17 秒。如果让短任务先运行呢？
    button:
      en: Try shortest job first
      zh: 试试最短作业优先
