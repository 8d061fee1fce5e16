title: {en: "Survive the sale", zh: "撑过大促"}
task:
  en: "Keep 99 % of requests under 300 ms through a threefold spike and the crash of one web replica, with at most 16 cores."
  zh: "流量涨到三倍，还有一个 web 副本宕机。最多用 16 核，让 99% 的请求在 300 ms 内完成。"
hints:
  - en: "A crash takes a whole replica. How many of web's 8 cores would survive if its replicas were smaller?"
    zh: "宕机会带走整个副本。如果每个副本小一些，web 的 8 核能剩下多少？"
  - en: "The spike needs 225 /s × 20 ms = 4.5 cores. Queues grow long well before 100 % CPU, so keep at least 6 cores after the crash."
    zh: "高峰需要 225 /s × 20 ms = 4.5 核。CPU 远未到 100% 时队列就会变长，所以宕机后至少要剩 6 核。"
scenario:
  version: 1
  title: Survive the sale
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: web, count: 2, cpu: 4}
    - {name: cache}
    - {name: database, count: 2, cpu: 2}
    - {name: mail, count: 3}
  workload:
    - class: web
      nodes: [web]
      arrivals:
        table:
          - {at: 0s, rate: 75}
          - {at: 6s, rate: 75}
          - {at: 9s, rate: 225, ramp: true}
          - {at: 22s, rate: 225}
          - {at: 25s, rate: 75, ramp: true}
      keys: {count: 300, skew: 1}
      service: {exponential: {mean: 20ms}}
      threads: 32
      queue_limit: 500
      on_crash: fail
      avoid_failed: true
      retry: {full_jitter: {attempts: 2, base: 10ms}}
      calls:
        - cache
        - {class: database, on_miss: cache, connections: 11}
        - {class: mail, probability: 0.1, async: true}
    - {class: cache, nodes: [cache], service: {fixed: 500us}, cache: {capacity: 70}}
    - {class: database, nodes: [database], service: {exponential: {mean: 22ms}}}
    - {class: mail, nodes: [mail], service: {fixed: 110ms}, threads: 1, binding: late, calls: database}
  policies: {balance: least_connections, detect: {heartbeat: 50ms, timeout: 150ms}}
  script:
    - {at: 13s, crash: web2}
    - {at: 20s, restart: web2}
at: 19s
changes:
  - {path: nodes.0.count, range: 2..10}
  - {path: nodes.0.cpu, range: 1..8, whole: true}
  - {path: workload.0.queue_limit, range: 0..1000, choices: [null]}
  - {path: nodes.2.count, range: 1..4}
  - {path: nodes.2.cpu, range: 1..4, whole: true}
  - {path: workload.2.queue_limit, range: 0..1000, choices: [null]}
  - {path: nodes.3.count, range: 1..6}
budget: 16
tests:
  - metric: requests.latency.p99
    max: 0.3
    say: {en: "99 % under 300 ms", zh: "99% 的请求低于 300 ms"}
  - metric: layers.web.error_rate
    max: 0.001
    say: {en: "Error rate at most 0.1 %", zh: "错误率不超过 0.1%"}
  - metric: layers.mail.backlog.peak_age
    max: 5
    say: {en: "No mail waits more than 5 s", zh: "邮件最多等待 5 秒"}
