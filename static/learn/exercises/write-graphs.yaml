title:
  en: "Write list scheduling"
  zh: "编写列表调度"
task:
  en: "A job has 12 independent tasks and 3 workers. A free worker takes the task with the smallest key. Choose the order that ends the whole job soonest."
  zh: "一个作业有 12 个互不依赖的任务和 3 个工作节点。空闲的节点取走键值最小的任务。请选择一种顺序，让整个作业尽早结束。"
hints:
  - en: "Without dependencies, the longest remaining path of a task is its own task.work. What happens when the longest task starts last?"
    zh: "没有依赖时，任务的最长剩余路径就是它自己的 task.work。如果最长的任务最后才开始，会怎样？"
scenario:
  version: 1
  title: Write list scheduling
  seed: 1
  until: 2m
  nodes: [{count: 3}]
  workload:
    - {class: short, limit: 10, arrivals: {deterministic: {every: 1ms}}, service: {uniform: {low: 1s, high: 4s}}}
    - {class: long, limit: 2, start: 20ms, arrivals: {deterministic: {every: 1ms}}, service: {uniform: {low: 8s, high: 12s}}}
  policies: {binding: late, queue: fcfs, place: first_fit}
variants: [[workload.1.start=2500us], [workload.1.start=5500us]]
at: 8s
write: queue
start: |
  fn key(task, now) {
      task.arrival
  }
tests:
  - metric: makespan
    max: 1.01
    reference: lpt
    say: {en: "The makespan is within 1 % of that of longest processing time first", zh: "总完成时间比最长处理时间优先至多长 1%"}
