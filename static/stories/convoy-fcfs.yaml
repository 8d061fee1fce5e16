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
      en: P2 and P3 need only 3 s each. They could both have finished by now.
      zh: P2 和 P3 各自只要 3 秒，本来早就可以完成了。
  - when: task P2 running
    point: P2
    say:
      en: P2 starts at last, after waiting eight times as long as it runs.
      zh: P2 终于开始了，等待的时间是运行时间的八倍。
  - when: task P3 finished
    say:
      en: The mean wait was 17 s. With the short tasks first, it would have been 3 s.
      zh: 平均等待 17 秒。如果让短任务先运行，只需 3 秒。
