title:
  en: "Write best fit"
  zh: "编写最佳适应"
task:
  en: "A task goes to the node with the highest score. This script puts small tasks where most is free, so a task that needs the whole large node finds it taken. Write a score that keeps it empty. Which node is large differs from seed to seed."
  zh: "任务会放到得分最高的节点上。这个脚本把小任务放到空闲最多的节点上，需要整个大节点的任务就无处可放。请写一个得分，把大节点留出来。哪个节点是大节点，随种子而变。"
hints:
  - en: "node.free_cpu - task.cpu is what would be left. Only nodes with room are scored, so the least that is left may win."
    zh: "node.free_cpu - task.cpu 是放置后剩余的处理器数。只有放得下的节点才会参与打分，所以可以让剩余最少的节点胜出。"
scenario:
  version: 1
  title: Write best fit
  seed: 1
  until: 3m
  nodes: [{name: w1, cpu: 8}, {name: w2, cpu: 5}, {name: w3, cpu: 5}, {name: w4, cpu: 5}, {name: w5, cpu: 5}]
  workload:
    - {class: small, cpu: 1, limit: 160, arrivals: {uniform: {low: 200ms, high: 600ms}}, service: {uniform: {low: 2s, high: 6s}}}
    - {class: whole, cpu: 8, limit: 10, arrivals: {uniform: {low: 5s, high: 8s}}, service: {fixed: 3s}}
  policies: {binding: late, queue: fcfs, place: worst_fit}
variants:
  - [nodes.0.cpu=5, nodes.2.cpu=8]
  - [nodes.0.cpu=5, nodes.4.cpu=8]
at: 30s
write: place
start: |
  fn score(task, node) {
      node.free_cpu - task.cpu
  }
tests:
  - metric: classes.whole.wait.mean
    max: 0.2
    say: {en: "Large tasks wait at most 0.2 s on average", zh: "大任务的平均等待时间不超过 0.2 秒"}
  - metric: classes.small.wait.mean
    max: 0.1
    guard: true
    say: {en: "Small tasks wait at most 0.1 s on average", zh: "小任务的平均等待时间不超过 0.1 秒"}
