version: 1
title:
  en: Can a copy overtake the slowest task?
  zh: 备份任务能赶超最慢的任务吗？
scenario: mapreduce
exact: true
steps:
  - after: 20s
    say:
      en: This job has 64 map tasks. No reduce task can start until all of them are done.
      zh: 这个作业有 64 个映射任务。它们全部完成后，归约任务才能开始。
  - after: 93s
    point: map-50
    say:
      en: "map-50 is a straggler: it takes eight times as long, and would hold up the whole job."
      zh: map-50 是个慢任务：耗时是正常的八倍，会拖住整个作业。
  - when: batch.copies >= 1
    after: 1s
    say:
      en: A processor is idle, so the scheduler starts a copy of map-50 on another node.
      zh: 正好有处理器空闲，调度器就在另一个节点上启动 map-50 的副本。
  - when: batch.copies_won >= 1
    say:
      en: The copy finishes first. The original is cancelled, and the reduce tasks start.
      zh: 副本率先完成。原任务被取消，归约任务随即开始。
  - when: batch.done >= 1
    say:
      en: Three later copies lose their races, and the job ends after 206 s. Were the copies worth it?
      zh: 后来的三个副本都没跑赢原任务，作业在 206 秒时结束。这些副本值得吗？
    button:
      en: Try it without copies
      zh: 试试不启动副本
