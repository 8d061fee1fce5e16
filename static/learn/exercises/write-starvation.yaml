title:
  en: "Write aging"
  zh: "编写老化"
task:
  en: "More work arrives than the worker can do, and under strict priorities the patient tasks starve. Write a key that still favours urgent tasks, and lets a task gain by waiting."
  zh: "到达的工作超过了工作节点的处理能力，严格按优先级调度会使不急的任务饥饿。请写一个键值：仍然照顾紧急任务，但任务等得越久越靠前。"
hints:
  - en: "now - task.arrival is how long a task has waited. Subtract it from the priority."
    zh: "now - task.arrival 是任务已经等待的时间。从优先数中减去它。"
  - en: "The priorities are 1 and 9. If a second of waiting is worth 1 level, an urgent task has a lead of 8 s."
    zh: "两类任务的优先数是 1 和 9。若每等 1 秒提升 1 级，紧急任务就领先 8 秒。"
scenario:
  version: 1
  title: Write aging
  seed: 1
  until: 5m
  nodes: [{name: worker}]
  workload:
    - {class: urgent, priority: 1, limit: 60, arrivals: {uniform: {low: 800ms, high: 1200ms}}, service: {uniform: {low: 950ms, high: 1100ms}}}
    - {class: patient, priority: 9, limit: 15, arrivals: {uniform: {low: 3s, high: 5s}}, service: {uniform: {low: 800ms, high: 1s}}}
  policies: {queue: priority}
at: 45s
write: queue
start: |
  fn key(task, now) {
      task.priority
  }
tests:
  - metric: classes.patient.wait.max
    max: 42
    say: {en: "No patient task waits more than 42 s", zh: "不急的任务等待都不超过 42 秒"}
  - metric: classes.urgent.wait.mean
    max: 0.9
    reference: fcfs
    guard: true
    say: {en: "Urgent tasks wait at least 10 % less than under first come, first served", zh: "紧急任务的平均等待时间比先来先服务至少短 10%"}
