title:
  en: "Write a fair queue"
  zh: "编写公平的队列"
task:
  en: "The task with the smallest key runs next. This script serves the newest task first, so some wait very long. Change the key so that tasks are served in the order of their arrival."
  zh: "键值最小的任务先运行。这个脚本总是先处理最新到达的任务，所以有些任务要等很久。请修改键值，让任务按到达的顺序得到服务。"
hints:
  - en: "task.arrival is the time at which a task arrived. The minus sign makes the latest arrival the smallest key."
    zh: "task.arrival 是任务到达的时刻。加上负号，最晚到达的任务键值反而最小。"
scenario:
  version: 1
  title: Write a fair queue
  seed: 1
  until: 5m
  nodes: [{name: server}]
  workload:
    - {class: tasks, limit: 80, arrivals: {poisson: {rate: 1}}, service: {uniform: {low: 500ms, high: 1400ms}}}
  policies: {queue: fcfs}
at: 50s
write: queue
start: |
  fn key(task, now) {
      -task.arrival
  }
tests:
  - metric: all.turnaround.max
    max: 1.01
    reference: fcfs
    say: {en: "The longest turnaround time is within 1 % of that of first come, first served", zh: "最长周转时间比先来先服务至多长 1%"}
