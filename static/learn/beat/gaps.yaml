title:
  en: Gaps
  zh: 见缝插针
task:
  en: Finish early, although a tall task needs several CPUs at once.
  zh: 尽早完成，但高的任务要同时占用好几个 CPU。
moves: order
score: end
naive: queue=fcfs
scheduler: queue=easy
optimum: "ACEBFG"
scenario:
  version: 1
  nodes:
    - {name: machine, cpu: 5}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 4s, cpu: 3}
        - {name: B, work: 5s, cpu: 1}
        - {name: C, work: 6s, cpu: 2}
        - {name: D, work: 2s, cpu: 4}
        - {name: E, work: 7s, cpu: 1}
        - {name: F, work: 2s, cpu: 1}
        - {name: G, work: 3s, cpu: 3}
  policies: {binding: late}
hints:
  - en: Before you choose a task that does not fit, look for one that does.
    zh: 选一个放不下的任务之前，先找找有没有放得下的。
  - en: The tasks can fill the rectangle without a gap. Begin with two that use all five CPUs.
    zh: 这些任务可以不留空隙地拼成一个矩形。先选两个正好占满五个 CPU 的。
say:
  en: As in the batch system EASY, tasks keep their order, but one may slip into a gap if it does not delay the first in line.
  zh: 批处理系统 EASY 让任务按顺序排队，但只要不耽误队首，后面的任务就可以插进空隙。
best:
  en: Not one CPU was idle.
  zh: 没有一个 CPU 闲着。
flaw:
  en: It runs on one machine, and counts on that never to fail. What if the machine crashes?
  zh: 它只运行在一台机器上，而且假定这台机器永不出故障。要是机器宕机了呢？
