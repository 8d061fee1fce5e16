title: {en: "Size the pool", zh: "连接池该多大"}
task:
  en: "At lunchtime requests are slow or fail, although most cores are idle. The database refuses more than 12 queries at once. Keep 99 % of requests under 400 ms, with at most 12 cores."
  zh: "午间高峰时请求不是变慢就是失败，大部分核却闲着。数据库最多同时接受 12 个查询，多了就拒绝。最多用 12 核，让 99% 的请求在 400 ms 内完成。"
hints:
  - en: "By Little's law, 160 queries a second of 40 ms each keep 6.4 connections busy on average. Bursts need more."
    zh: "根据利特尔定律，每秒 160 个查询、每个 40 ms，平均要占用 6.4 个连接。突发时还要更多。"
  - en: "Each web replica has a pool of its own. Replicas × connections should come close to the database's 12, but not exceed it."
    zh: "每个 web 副本都有自己的连接池。副本数 × 连接数应当接近数据库的上限 12，但不能超过。"
scenario:
  version: 1
  title: Size the pool
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: web, count: 3}
    - {name: database, cpu: 8}
  workload:
    - class: web
      nodes: [web]
      arrivals: {table: [{at: 0s, rate: 30}, {at: 8s, rate: 30}, {at: 12s, rate: 160, ramp: true}]}
      service: {exponential: {mean: 5ms}}
      threads: 32
      queue_limit: 50
      calls: [{class: database, connections: 1}]
    - {class: database, nodes: [database], service: {exponential: {mean: 40ms}}, threads: 12, queue_limit: 0, timeout: 2s}
  policies: {balance: least_connections}
at: 15s
changes:
  - {path: nodes.0.count, range: 1..6}
  - {path: workload.0.threads, range: 16..200}
  - {path: nodes.1.cpu, range: 1..12, whole: true}
  - {path: workload.0.calls.0.connections, range: 1..100, choices: [null]}
budget: 12
tests:
  - metric: requests.latency.p99
    max: 0.4
    say: {en: "99 % under 400 ms", zh: "99% 的请求低于 400 ms"}
  - metric: layers.web.error_rate
    max: 0.001
    say: {en: "Error rate at most 0.1 %", zh: "错误率不超过 0.1%"}
