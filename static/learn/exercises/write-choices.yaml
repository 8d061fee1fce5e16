title:
  en: "Write a load balancer"
  zh: "编写负载均衡算法"
task:
  en: "pick returns the node that gets a task. This script draws one at random, so queues grow at the 2 slow nodes while others are idle. Look at the load before you choose."
  zh: "pick 返回接收任务的节点。这个脚本随机抽取一个，于是 2 个较慢的节点排起长队，别的节点却空闲。请先看负载，再做选择。"
hints:
  - en: "node.active counts the unfinished tasks of a node. Draw 2 nodes and return the less busy one, or compare all with: for node in nodes { … }"
    zh: "node.active 是节点上未完成的任务数。抽取 2 个节点，返回较空闲的那个；或者用 for node in nodes { … } 比较所有节点。"
scenario:
  version: 1
  title: Write a load balancer
  seed: 1
  until: 3m
  nodes: [{name: fast, count: 6}, {name: slow, count: 2, speed: 0.5}]
  workload:
    - {class: tasks, limit: 400, arrivals: {poisson: {rate: 5}}, service: {uniform: {low: 500ms, high: 1500ms}}}
  policies: {queue: fcfs, balance: random}
at: 30s
write: balance
start: |
  fn pick(task, nodes) {
      nodes[random(nodes.len())]
  }
tests:
  - metric: all.turnaround.mean
    max: 1.4
    reference: power_of_d_choices
    say: {en: "The mean turnaround time is at most 1.4 times that of the built-in two choices", zh: "平均周转时间至多是内置二选一算法的 1.4 倍"}
