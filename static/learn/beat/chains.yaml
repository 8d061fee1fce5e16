title:
  en: Chains
  zh: 依赖链
task:
  en: Finish early, although a task must wait for all that point to it.
  zh: 尽早完成，但一个任务要等指向它的任务都完成才能开始。
moves: order
score: end
naive: queue=lpt
scheduler: place=heft
optimum: "ABCFGHD"
scenario:
  version: 1
  nodes:
    - {name: w, count: 2}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 1s}
        - {name: B, work: 4s}
        - {name: C, work: 6s}
        - {name: D, work: 3s}
        - {name: E, work: 2s, after: [A]}
        - {name: F, work: 5s, after: [A, B]}
        - {name: G, work: 2s, after: [C]}
        - {name: H, work: 5s, after: [F, G]}
  policies: {binding: late, place: first_fit}
hints:
  - en: Add up the work along each chain of arrows.
    zh: 沿着每一串箭头，把工作量加起来。
  - en: The longest chain cannot go on without A.
    zh: 没有 A，最长的那条链就走不下去。
say:
  en: “Heterogeneous earliest finish time” starts with the longest chain of tasks, the critical path.
  zh: “异构最早完成时间”先运行依赖链最长的任务，这条链叫关键路径。
best:
  en: You ran a tiny task early, so the critical path never had to wait.
  zh: 你提前运行了一个很小的任务，关键路径因此一刻也没有耽搁。
flaw:
  en: It fills one CPU at a time. What if a task needs several at once?
  zh: 它每次只安排一个 CPU。要是一个任务同时需要好几个呢？
