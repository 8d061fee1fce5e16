version: 1
title:
  en: When may a job jump the queue?
  zh: 作业什么时候可以插队？
scenario: easy-backfilling
exact: true
steps:
  - point: "running"
    say:
      en: One job takes three of the four processors, for 10 s.
      zh: 一个作业占用了四个处理器中的三个，要运行 10 秒。
  - when: task "first" arrived
    point: first
    say:
      en: “first” arrives and needs two, so it waits. As the head of the queue, it is promised a start at 10 s.
      zh: “队首”到达，它需要两个处理器，只能等待。它排在最前，调度器为它预留了第 10 秒起的位置。
  - when: task "second" arrived
    point: second
    say:
      en: “second” needs two as well. It waits without a reservation.
      zh: “第二位”也需要两个。它同样要等，但得不到预留。
  - when: task "long" running
    point: long
    say:
      en: “long” fits on the idle processor and will not delay “first”, so it jumps the queue.
      zh: “长任务”正好能用那个空闲的处理器，又不会推迟“队首”，于是插队运行。
  - when: task "first" running
    point: first
    say:
      en: “first” starts on time. But “long” still holds a processor that “second” needs.
      zh: “队首”准时开始。可是“第二位”需要的一个处理器，还被“长任务”占着。
  - when: task "second" running
    point: second
    say:
      en: “second” starts 5 s late. EASY protects only the head of the queue.
      zh: “第二位”要晚 5 秒才能开始。EASY 只保护排在最前的作业。
    button:
      en: Try a promise for every job
      zh: 试试为每个作业预留
