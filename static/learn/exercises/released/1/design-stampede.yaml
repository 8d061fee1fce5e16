title: {en: "Stop the stampede", zh: "挡住缓存击穿"}
task:
  en: "Everybody reads the same 20 pages, and the database needs 200 ms for each. Keep 99 % of requests under 750 ms when the cache is flushed, with at most 10 cores."
  zh: "所有人都在读同样的 20 个页面，数据库生成每个页面要 200 ms。最多用 10 核，在缓存被清空时仍让 99% 的请求在 750 ms 内完成。"
hints:
  - en: "Refilling the cache takes only 20 queries. How many does the database receive after the flush?"
    zh: "重新填满缓存只需要 20 个查询。清空之后，数据库实际收到了多少个？"
  - en: "Let the misses of one key share a query. Every cache replica refills itself, so fewer replicas need fewer queries."
    zh: "让同一个键的多次未命中共用一个查询。每个缓存副本都要各自回填，所以副本越少，查询越少。"
scenario:
  version: 1
  title: Stop the stampede
  seed: 1
  until: 20s
  network: {latency: 500us}
  nodes:
    - {name: web, count: 2}
    - {name: cache, count: 3}
    - {name: database, cpu: 5}
  workload:
    - class: web
      nodes: [web]
      arrivals: {poisson: {rate: 250}}
      keys: {count: 20, skew: 0}
      service: {exponential: {mean: 2ms}}
      threads: 200
      queue_limit: 100
      calls: cache
    - {class: cache, nodes: [cache], service: {fixed: 500us}, cache: {capacity: 100, warm: true}, calls: database}
    - {class: database, nodes: [database], service: {fixed: 200ms}, threads: 100}
  policies: {balance: round_robin}
  script:
    - {at: 8s, flush: cache}
at: 11s
changes:
  - {path: nodes.1.count, range: 1..4}
  - {path: workload.1.cache.capacity, range: 1..1000}
  - {path: workload.1.cache.coalesce, choices: [false, true]}
  - {path: nodes.2.cpu, range: 1..16, whole: true}
budget: 10
tests:
  - metric: requests.latency.p99
    max: 0.75
    say: {en: "99 % under 750 ms", zh: "99% 的请求低于 750 ms"}
  - metric: layers.web.error_rate
    max: 0.001
    say: {en: "Error rate at most 0.1 %", zh: "错误率不超过 0.1%"}
