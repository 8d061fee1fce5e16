title:
  en: Three queues
  zh: 三条队列
task:
  en: Deal each task to a worker, and keep the total wait short.
  zh: 把每个任务分给一个节点，让总等待时间尽量短。
moves: deal
score: wait
naive: balance=round_robin
scheduler: balance=greedy
optimum: "12312222"
scenario:
  version: 1
  nodes:
    - {name: w, count: 3}
  workload:
    - class: tasks
      tasks:
        - {name: A, work: 6s}
        - {name: B, arrival: 1s, work: 3s}
        - {name: C, arrival: 2s, work: 9s}
        - {name: D, arrival: 3s, work: 9s}
        - {name: E, arrival: 4s, work: 1s}
        - {name: F, arrival: 5s, work: 1s}
        - {name: G, arrival: 6s, work: 2s}
        - {name: H, arrival: 7s, work: 2s}
hints:
  - en: Look at when each worker will be free.
    zh: 看看每个节点什么时候空出来。
  - en: Four short tasks are coming. Keep a worker for them.
    zh: 后面有四个短任务，给它们留一个节点。
say:
  en: Each task goes to the worker that can finish it first.
  zh: 每个任务都交给能最早完成它的节点。
best:
  en: You made one long task wait, and kept an express lane for four short ones.
  zh: 你让一个长任务多等了一会儿，给四个短任务留出了快速通道。
flaw:
  en: It takes the tasks as they come. What if you could choose their order?
  zh: 它只能来一个分一个。要是可以自己决定顺序呢？
