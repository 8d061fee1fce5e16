title:
  en: Face down
  zh: 暗牌
task:
  en: "Keep the total wait short: four of these tasks take 1 s, and two take 5 s."
  zh: 让总等待时间尽量短：其中四个任务要 1 秒，两个要 5 秒。
moves: turns
score: wait
hidden: true
naive: queue=fcfs
scheduler: queue=round_robin
optimum: "BCDEFAAAA"
scenario:
  version: 1
  nodes:
    - {name: cpu}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 5s}
        - {name: B, work: 1s}
        - {name: C, work: 1s}
        - {name: D, work: 5s}
        - {name: E, work: 1s}
        - {name: F, work: 1s}
hints:
  - en: A task that is not done after 1 s is a long one.
    zh: 运行 1 秒还没完成的，就是长任务。
  - en: When only long tasks are left, taking turns helps neither of them.
    zh: 只剩长任务时，轮流运行对谁都没有好处。
say:
  en: Every task gets a short turn, so the short ones leave early without being known.
  zh: 每个任务轮流运行一小段，不必知道长短，短任务也能早早完成。
best:
  en: You stopped taking turns once you knew the lengths.
  zh: 知道长短之后，你就不再轮流了。
flaw:
  en: It treats all tasks as equally urgent. What if they have deadlines?
  zh: 它把所有任务看得同样紧急。要是任务有截止时间呢？
