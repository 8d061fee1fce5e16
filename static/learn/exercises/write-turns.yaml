title:
  en: "Write round robin"
  zh: "编写时间片轮转"
task:
  en: "8 tasks arrive at almost the same time, and each runs to its end. Let them take turns, so that none waits long for its next turn, without switching more often than needed."
  zh: "8 个任务几乎同时到达，每个都一直运行到结束。请让它们轮流运行：每个任务都能很快轮到，切换又不过于频繁。"
hints:
  - en: "fn quantum(task) returns the length of a time slice in seconds. The last task waits for 7 slices."
    zh: "fn quantum(task) 返回时间片的长度，单位是秒。最后一个任务要等 7 个时间片。"
  - en: "A preempted task keeps its task.arrival, so it would run again at once. It gets a new task.turn each time it enters the queue."
    zh: "被抢占的任务 task.arrival 不变，所以它会立刻再次运行；而每次进入队列，它都会得到新的 task.turn。"
scenario:
  version: 1
  title: Write round robin
  seed: 1
  until: 2m
  nodes: [{name: cpu}]
  workload:
    - {class: tasks, limit: 8, arrivals: {deterministic: {every: 10ms}}, service: {uniform: {low: 3s, high: 8s}}}
  policies: {queue: fcfs}
at: 15s
write: queue
start: |
  fn key(task, now) {
      task.arrival
  }
tests:
  - metric: turns.longest_wait
    max: 8
    say: {en: "No task waits more than 8 s for its first turn, or between two turns", zh: "每个任务首次运行之前、两次运行之间的等待都不超过 8 秒"}
  - metric: tasks.interrupted
    max: 1.5
    reference: {round_robin: {quantum: 1s}}
    guard: true
    say: {en: "There are at most 1.5 times as many preemptions as with slices of 1 s", zh: "抢占次数至多是时间片为 1 秒时的 1.5 倍"}
