title:
  en: "Write a load balancer"
  zh: "编写负载均衡算法"
task:
  en: "pick returns the node that gets a task. This script draws one at random, so a queue grows at a node that has stalled while others are idle. Which node stalls, and when, differs from seed to seed: look at the load before you choose."
  zh: "pick 返回接收任务的节点。这个脚本随机抽取一个，于是卡住的节点排起长队，别的节点却空闲。哪个节点卡住、何时卡住，随种子而变：请先看负载，再做选择。"
hints:
  - en: "node.active counts the unfinished tasks of a node. Draw 2 nodes and return the less busy one, or compare all with: for node in nodes { … }"
    zh: "node.active 是节点上未完成的任务数。抽取 2 个节点，返回较空闲的那个；或者用 for node in nodes { … } 比较所有节点。"
scenario:
  version: 1
  title: Write a load balancer
  seed: 1
  until: 4m
  nodes: [{count: 6}]
  workload:
    - {class: tasks, limit: 200, arrivals: {poisson: {rate: 3}}, service: {uniform: {low: 500ms, high: 1500ms}}}
  policies: {queue: fcfs, balance: random}
  script: [{at: 5s, pause: w3}, {at: 90s, resume: w3}]
variants:
  - [script.0.pause=w1, script.1.resume=w1, script.0.at=10s]
  - [script.0.pause=w4, script.1.resume=w4, script.0.at=1s]
  - [script.0.pause=w5, script.1.resume=w5, script.0.at=8s]
  - [script.0.pause=w6, script.1.resume=w6, script.0.at=3s]
at: 30s
write: balance
start: |
  fn pick(task, nodes) {
      nodes[random(nodes.len())]
  }
tests:
  - metric: all.turnaround.p90
    max: 6
    say: {en: "9 of 10 tasks are done within 6 s", zh: "九成任务在 6 秒内完成"}
