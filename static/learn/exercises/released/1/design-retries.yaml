title: {en: "Calm the retry storm", zh: "平息重试风暴"}
task:
  en: "One database replica hangs for 4 s, and the system never recovers. Keep 99 % of requests under 1 s without losing those that reach it, with at most 5 cores."
  zh: "一个数据库副本卡住 4 秒，系统却再也没有恢复。最多用 5 核，让 99% 的请求在 1 秒内完成，发往该副本的请求也不能丢。"
hints:
  - en: "The database still works on a query that has timed out. If a short queue is enough to reach the timeout, every retry makes the next one more likely."
    zh: "查询超时后，数据库仍会继续处理它。如果稍一排队就会超时，每次重试都会引来更多重试。"
  - en: "Only a timeout and a retry rescue a query from the hung replica. Wait much longer than a healthy query takes, but leave time for a second try."
    zh: "只有超时加重试才能救回卡住的查询。超时时间要远长于正常查询的耗时，但要给第二次尝试留出时间。"
  - en: "Retries at two tiers multiply. Retry only the query, and send it to another replica."
    zh: "两层的重试次数会相乘。只重试查询，并把它发给另一个副本。"
scenario:
  version: 1
  title: Calm the retry storm
  seed: 1
  until: 25s
  network: {latency: 500us}
  nodes:
    - {name: web}
    - {name: database, count: 4}
  workload:
    - class: web
      nodes: [web]
      arrivals: {poisson: {rate: 67}}
      service: {exponential: {mean: 5ms}}
      threads: 100
      queue_limit: 50
      retry: {full_jitter: {attempts: 2, base: 10ms}}
      calls: database
    - class: database
      nodes: [database]
      service: {uniform: {low: 20ms, high: 60ms}}
      timeout: 150ms
      retry: {full_jitter: {attempts: 4, base: 10ms}}
  policies: {balance: round_robin}
  script:
    - {at: 10s, stall: {node: database2, for: 4s}}
at: 18s
changes:
  - {path: workload.0.retry.full_jitter.attempts, range: 1..4}
  - {path: nodes.1.count, range: 2..8}
  - {path: workload.1.timeout, range: 20ms..10s, choices: [null]}
  - {path: workload.1.retry.full_jitter.attempts, range: 1..6}
  - {path: workload.1.avoid_failed, choices: [false, true]}
budget: 5
tests:
  - metric: requests.latency.p99
    max: 1
    say: {en: "99 % under 1 s", zh: "99% 的请求低于 1 秒"}
  - metric: layers.web.error_rate
    max: 0.005
    say: {en: "Error rate at most 0.5 %", zh: "错误率不超过 0.5%"}
