title:
  en: "Write shortest job first"
  zh: "编写短作业优先"
task:
  en: "The task with the smallest key runs next. This script is first come, first served. Make it shortest job first and watch the mean wait fall. Then let a shorter task preempt the running one."
  zh: "键值最小的任务先运行。这个脚本是先来先服务。请把它改成短作业优先，观察平均等待时间如何下降；再让更短的任务抢占正在运行的任务。"
hints:
  - en: "task.work is the length of a task, and task.remaining is what is left of it."
    zh: "task.work 是任务的长度，task.remaining 是它的剩余时间。"
  - en: "To preempt, add a second function: fn preemptive() { true }"
    zh: "要允许抢占，请再加一个函数：fn preemptive() { true }"
scenario:
  version: 1
  title: Write shortest job first
  seed: 1
  until: 10m
  nodes: [{name: cpu}]
  workload:
    - {class: short, limit: 60, arrivals: {poisson: {rate: 0.6}}, service: {uniform: {low: 200ms, high: 1s}}}
    - {class: long, limit: 12, arrivals: {uniform: {low: 2s, high: 14s}}, service: {uniform: {low: 2s, high: 8s}}}
  policies: {queue: fcfs}
at: 55s
write: queue
start: |
  fn key(task, now) {
      task.arrival
  }
tests:
  - metric: all.wait.mean
    max: 1.01
    reference: sjf
    say: {en: "The mean wait is within 1 % of that of shortest job first", zh: "平均等待时间比短作业优先至多长 1%"}
  - metric: all.wait.mean
    max: 1.001
    reference: srtf
    say: {en: "The mean wait is within 0.1 % of that of shortest remaining time first", zh: "平均等待时间比最短剩余时间优先至多长 0.1%"}
