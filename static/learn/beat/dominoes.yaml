title:
  en: Dominoes
  zh: 多米诺
task:
  en: Finish as many tasks as you can by their flags.
  zh: 让尽可能多的任务赶在各自的旗子之前完成。
moves: order
score: late
naive: queue=sjf
scheduler: queue=edf
optimum: "EBGHAFD"
scenario:
  version: 1
  nodes:
    - {name: cpu}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 3s, deadline: 9s}
        - {name: B, work: 1s, deadline: 3s}
        - {name: C, work: 5s, deadline: 10s}
        - {name: D, work: 2s, deadline: 15s}
        - {name: E, work: 2s, deadline: 2s}
        - {name: F, work: 4s, deadline: 13s}
        - {name: G, work: 1s, deadline: 4s}
        - {name: H, work: 2s, deadline: 7s}
hints:
  - en: Begin with the nearest flag.
    zh: 从最近的旗子开始。
  - en: One task will be late whatever you do. Do not let it make others late.
    zh: 无论如何都会有一个任务逾期，别让它连累其他任务。
say:
  en: The nearest deadline goes first. If any order meets all deadlines, this one does.
  zh: 截止时间最近的先运行。只要有一种顺序能让所有任务按时完成，这种顺序就能。
best:
  en: You gave up one task, and saved the two behind it.
  zh: 你放弃了一个任务，保住了它后面的两个。
flaw:
  en: Under overload, one late task topples the next. What if you had more workers?
  zh: 过载时，一个任务逾期会接连拖倒后面的。要是有更多节点呢？
