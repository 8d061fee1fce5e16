title:
  en: Starvation
  zh: 饥饿
task:
  en: Keep the total wait short, but let no task wait more than 8 s.
  zh: 让总等待时间尽量短，但任何任务都不能等待超过 8 秒。
moves: order
score: wait
limit: 8
naive: queue=sjf
scheduler: queue=hrrn
optimum: "ACDBEF"
scenario:
  version: 1
  nodes:
    - {name: cpu}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 3s}
        - {name: B, work: 6s}
        - {name: C, arrival: 2s, work: 1s}
        - {name: D, arrival: 3s, work: 3s}
        - {name: E, arrival: 6s, work: 2s}
        - {name: F, arrival: 7s, work: 2s}
        - {name: G, arrival: 10s, work: 3s}
hints:
  - en: B must start by 8 s.
    zh: B 最迟要在第 8 秒开始。
  - en: Let short tasks pass B for as long as it can bear.
    zh: 只要 B 还等得起，就让短任务排到它前面。
say:
  en: That policy favours short tasks, but a task moves up as it waits.
  zh: 这个策略偏爱短任务，但任务等得越久，就越靠前。
best:
  en: You knew the limit, and let B wait almost up to it.
  zh: 你知道上限是多少，所以让 B 几乎等到了上限。
flaw:
  en: Once B runs, every short task is stuck behind it. What if you could interrupt B?
  zh: B 一旦开始，短任务就全堵在它后面。要是可以打断 B 呢？
