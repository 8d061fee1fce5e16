title:
  en: Interruptions
  zh: 抢占
task:
  en: Keep the total wait short, now that you may interrupt a task.
  zh: 现在可以打断任务了，让总等待时间尽量短。
moves: turns
score: wait
naive: queue=sjf
scheduler: queue=srtf
optimum: "BBCDED"
scenario:
  version: 1
  nodes:
    - {name: cpu}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 8s}
        - {name: B, arrival: 1s, work: 3s}
        - {name: C, arrival: 3s, work: 2s}
        - {name: D, arrival: 6s, work: 4s}
        - {name: E, arrival: 8s, work: 1s}
hints:
  - en: An interrupted task keeps the work that it has done.
    zh: 被打断的任务不会丢掉已经做完的部分。
  - en: Compare what is left of each task, not how long it was at first.
    zh: 比较每个任务还剩多少，而不是它原来有多长。
say:
  en: The task that is closest to its end runs, even if another must stop for it.
  zh: 最接近完成的任务先运行，哪怕要打断别的任务。
best:
  en: No schedule beats this policy's total wait on one CPU, whatever arrives.
  zh: 在单个 CPU 上，不论来什么任务，这个策略的总等待时间都是最短的。
flaw:
  en: It must know how long each task is. What if nobody tells you?
  zh: 它必须知道每个任务有多长。要是没人告诉你呢？
