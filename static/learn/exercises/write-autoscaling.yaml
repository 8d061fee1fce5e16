title:
  en: "Write an autoscaler"
  zh: "编写自动扩缩容器"
task:
  en: "The load rises and falls, by how much and when differs from seed to seed, and a replica takes 30 s to start. This script follows the backlog, so it orders far too many and drops them again. Keep the waits short with fewer replicas."
  zh: "负载有升有降，幅度和时机随种子而变，而副本启动需要 30 秒。这个脚本紧跟积压量，所以一会儿申请过多，一会儿又全部撤掉。请用较少的副本保持较短的等待。"
hints:
  - en: "The backlog keeps growing while replicas start. metrics.busy, the number of requests being served, does not. Add headroom to it."
    zh: "副本启动期间，积压量还会继续增长；而正在处理的请求数 metrics.busy 不会。在它的基础上留出余量。"
  - en: "A variable outside the function, such as let load = 5.0; keeps its value between calls. Use it for a moving average."
    zh: "函数之外的变量（如 let load = 5.0;）在两次调用之间保持不变，可以用它计算移动平均。"
scenario:
  version: 1
  title: Write an autoscaler
  seed: 1
  until: 6m
  nodes: [{count: 5, cpu: 8}]
  workload:
    - class: requests
      arrivals: {diurnal: {rate: 1.2, swing: 0.8, period: 8m}}
      service: {uniform: {low: 2s, high: 4s}}
  services:
    - {name: web, replicas: 8, placed_on: [w1, w2, w3, w1, w2, w3, w1, w2], requests: {cpu: 1}, start: 30s}
  policies: {balance: least_connections}
  autoscale:
    services:
      - {service: web, class: requests, max: 40, target: 60, down: {window: 0}}
variants:
  - [workload.0.arrivals.diurnal.period=12m, workload.0.arrivals.diurnal.rate=2, workload.0.arrivals.diurnal.swing=0.9]
  - [workload.0.arrivals.diurnal.period=5m, workload.0.arrivals.diurnal.swing=0.4]
at: 3m
write: autoscaler
start: |
  fn replicas(metrics) {
      metrics.backlog
  }
tests:
  - metric: all.wait.p50
    max: 0.1
    say: {en: "Most requests are served at once: the median wait is at most 0.1 s", zh: "多数请求一到就得到处理：等待时间的中位数不超过 0.1 秒"}
  - metric: autoscalers.web.mean_replicas
    max: 1.4
    reference: as-is
    guard: true
    say: {en: "On average there are at most 1.4 times as many replicas as under a utilisation target of 60 %", zh: "平均副本数至多是目标利用率为 60% 时的 1.4 倍"}
