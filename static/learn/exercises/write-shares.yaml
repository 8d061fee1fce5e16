title:
  en: "Write stride scheduling"
  zh: "编写步长调度"
task:
  en: "A, B and C have weights in the ratio 1 : 3 : 6. This script gives them equal turns. Write a key that shares the processor by weight."
  zh: "A、B、C 的权重之比为 1∶3∶6，而这个脚本让它们平均轮流。请写一个键值，按权重分配处理器。"
hints:
  - en: "task.done is the processor time that a task has had. Run the task that has had least for its task.weight."
    zh: "task.done 是任务已经得到的处理器时间。哪个任务按 task.weight 折算后得到的最少，就运行哪个。"
scenario:
  version: 1
  title: Write stride scheduling
  seed: 1
  until: 2m
  nodes: [{name: cpu}]
  workload:
    - {class: A, weight: 100, limit: 1, arrivals: {deterministic: {every: 1ms}}, service: {uniform: {low: 2s, high: 3s}}}
    - {class: B, weight: 300, limit: 1, arrivals: {deterministic: {every: 1ms}}, service: {uniform: {low: 10s, high: 14s}}}
    - {class: C, weight: 600, limit: 1, arrivals: {deterministic: {every: 1ms}}, service: {uniform: {low: 8s, high: 11s}}}
  policies: {queue: {round_robin: {quantum: 200ms}}}
at: 8s
write: queue
start: |
  fn key(task, now) {
      task.turn
  }

  fn quantum(task) { 0.2 }
tests:
  - metric: classes.A.turnaround.max
    min: 0.9
    max: 1.1
    reference: {stride: {quantum: 200ms}}
    say: {en: "The turnaround time of A is within 10 % of that under stride scheduling", zh: "A 的周转时间与步长调度相差不超过 10%"}
  - metric: classes.B.turnaround.max
    min: 0.9
    max: 1.1
    reference: {stride: {quantum: 200ms}}
    guard: true
    say: {en: "The turnaround time of B is within 10 % of that under stride scheduling", zh: "B 的周转时间与步长调度相差不超过 10%"}
  - metric: classes.C.turnaround.max
    min: 0.9
    max: 1.1
    reference: {stride: {quantum: 200ms}}
    say: {en: "The turnaround time of C is within 10 % of that under stride scheduling", zh: "C 的周转时间与步长调度相差不超过 10%"}
