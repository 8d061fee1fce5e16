title:
  en: The queue
  zh: 排队
task:
  en: Keep the total wait as short as you can.
  zh: 让总等待时间尽量短。
moves: order
score: wait
naive: queue=fcfs
scheduler: queue=sjf
optimum: "DEBC"
scenario:
  version: 1
  nodes:
    - {name: cpu}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 7s}
        - {name: B, work: 3s}
        - {name: C, work: 5s}
        - {name: D, work: 1s}
        - {name: E, work: 2s}
hints:
  - en: While one task runs, every other task collects a dot each second.
    zh: 一个任务运行时，其余每个任务每秒都会多一个点。
  - en: Which task holds up the others least?
    zh: 哪个任务耽误别人最少？
say:
  en: The shortest task goes first, because it holds up the others least.
  zh: 最短的任务先运行，因为它耽误别人最少。
best:
  en: No order of these tasks has a shorter total wait.
  zh: 这些任务无论怎么排，总等待时间都不会更短。
flaw:
  en: A long task always comes last. What if short ones keep arriving?
  zh: 长任务总是排在最后。要是短任务源源不断呢？
