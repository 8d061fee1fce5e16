version: 2
title: {en: "Calm the retry storm", zh: "平息重试风暴"}
task:
  en: "One database replica hangs for 5 s. Later every query fails for 2 s, and the system never recovers, because a replica with 6 queries waiting answers with errors. Lose little more than the requests of those 2 s, with at most 5 cores."
  zh: "一个数据库副本卡住 5 秒。之后所有查询连续失败 2 秒，系统从此再也没有恢复，因为副本上只要有 6 个查询在排队，它就会返回错误。最多用 5 核，除了这 2 秒内的请求，尽量不要再丢失请求。"
hints:
  - en: "A query that fails or times out still costs the database its work. The load needs 1.7 cores. How many does it need while every attempt fails?"
    zh: "查询即使失败或超时，数据库也照样要花时间处理。正常负载需要 1.7 核。每次尝试都失败时，需要多少核？"
  - en: "Only a timeout and a retry rescue a query from the hung replica. Wait much longer than a healthy query takes, but leave time for a second try."
    zh: "只有超时加重试才能救回卡住的查询。超时时间要远长于正常查询的耗时，但要给第二次尝试留出时间。"
  - en: "Retries at two tiers multiply: 2 attempts at each make 4 queries. Retry only the query, only once, and send it to another replica."
    zh: "两层的尝试次数会相乘：每层尝试 2 次，就是 4 个查询。只重试查询，只重试一次，并把它发给另一个副本。"
scenario:
  version: 1
  title: Calm the retry storm
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: web}
    - {name: database, count: 4}
  workload:
    - class: web
      nodes: [web]
      arrivals: {poisson: {rate: 42}}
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
  errors: {overload: 6}
  script:
    - {at: 3s, stall: {node: database2, for: 5s}}
    - {at: 16s, set_errors: {rate: 1, overload: 6}}
    - {at: 18s, set_errors: {overload: 6}}
at: 24s
changes:
  - {path: workload.0.retry.full_jitter.attempts, range: 1..4}
  - {path: nodes.1.count, range: 2..8}
  - {path: workload.1.timeout, range: 20ms..10s, choices: [null]}
  - {path: workload.1.retry.full_jitter.attempts, range: 1..6}
  - {path: workload.1.avoid_failed, choices: [false, true]}
budget: 5
tests:
  - metric: requests.latency.p90
    max: 1
    say: {en: "90 % under 1 s", zh: "90% 的请求低于 1 秒"}
  - metric: layers.web.error_rate
    max: 0.08
    say: {en: "Error rate at most 8 %", zh: "错误率不超过 8%"}
