title: {en: "One slow replica", zh: "一个慢副本"}
task:
  en: "One search replica becomes 20 times slower, but still looks alive. Keep 95 % of requests under 150 ms, with at most 8 cores."
  zh: "一个 search 副本的速度降到二十分之一，但看起来仍然存活。最多用 8 核，让 95% 的请求在 150 ms 内完成。"
hints:
  - en: "Round robin gives the slow replica its full share. Even among 7 replicas, that is 14 % of the requests."
    zh: "轮询照样把完整的一份流量分给慢副本。即使有 7 个副本，这也是 14% 的请求。"
  - en: "Requests pile up on the slow replica. Choose a balancer that looks at open requests or at response times."
    zh: "请求会堆积在慢副本上。选一种会参考未完成请求数或响应时间的负载均衡算法。"
scenario:
  version: 1
  title: One slow replica
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: web}
    - {name: search, count: 4}
  workload:
    - class: web
      nodes: [web]
      arrivals: {poisson: {rate: 100}}
      service: {exponential: {mean: 2ms}}
      threads: 100
      calls: search
    - {class: search, nodes: [search], service: {exponential: {mean: 22ms}}, balance: round_robin, timeout: 2s}
  script:
    - {at: 10s, slow: {node: search2, factor: 0.05}}
at: 15s
changes:
  - {path: nodes.1.count, range: 2..12}
  - {path: workload.1.balance, choices: [round_robin, random, least_connections, power_of_d_choices, peak_ewma]}
  - {path: workload.1.timeout, range: 10ms..10s, choices: [null]}
budget: 8
tests:
  - metric: requests.latency.p95
    max: 0.15
    say: {en: "95 % under 150 ms", zh: "95% 的请求低于 150 ms"}
  - metric: layers.web.error_rate
    max: 0.01
    say: {en: "Error rate at most 1 %", zh: "错误率不超过 1%"}
