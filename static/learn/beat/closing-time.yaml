title:
  en: Closing time
  zh: 收工
task:
  en: Finish all the tasks as early as you can.
  zh: 尽早完成所有任务。
moves: order
score: end
naive: queue=sjf
scheduler: queue=lpt
optimum: "FDCGAB"
scenario:
  version: 1
  nodes:
    - {name: w, count: 3}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 3s}
        - {name: B, work: 5s}
        - {name: C, work: 8s}
        - {name: D, work: 10s}
        - {name: E, work: 3s}
        - {name: F, work: 11s}
        - {name: G, work: 8s}
  policies: {binding: late, place: first_fit}
hints:
  - en: A long task that starts last leaves two workers idle.
    zh: 长任务要是最后才开始，另外两个节点就只能闲着。
  - en: There are 48 s of work. Find three groups of 16 s.
    zh: 总共有 48 秒的工作，试着分成三组，每组 16 秒。
say:
  en: Long tasks go first, so that the short ones can even out the end.
  zh: 长任务先运行，最后用短任务让各节点差不多同时完工。
best:
  en: No fast method is known that always finds the best split.
  zh: 至今没有人找到总能给出最佳分法的快速算法。
flaw:
  en: It sees only lengths. What if a tiny task holds up a long one?
  zh: 它只看长短。要是一个很小的任务卡着一个长任务呢？
