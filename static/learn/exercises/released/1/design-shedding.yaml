title: {en: "More than you can serve", zh: "接不下的流量"}
task:
  en: "Tickets go on sale, and for 8 s more people come than 4 cores can serve. Answer at least 70 % of all requests, and 99 % of those within 400 ms."
  zh: "门票开售后的 8 秒里，涌来的请求超出了 4 核的处理能力。至少应答全部请求的 70%，并让其中 99% 在 400 ms 内完成。"
hints:
  - en: "A request that has timed out stays in the queue, and the server later works for a client who has left. Refusing it at once costs nothing."
    zh: "超时的请求仍留在队列里，服务器随后还会为早已离开的客户端白干一场。一开始就拒绝它则毫无代价。"
  - en: "Each queued request adds 20 ms to the wait at its replica. Limit the queue to what fits into 400 ms, with room for bad luck."
    zh: "副本的队列里每多一个请求，等待就多 20 ms。把队列限制在 400 ms 内能处理完的长度，并留些余量。"
scenario:
  version: 1
  title: More than you can serve
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: tickets, count: 3}
  workload:
    - class: tickets
      nodes: [tickets]
      arrivals: {table: [{at: 0s, rate: 100}, {at: 10s, rate: 360}, {at: 18s, rate: 100}]}
      service: {exponential: {mean: 20ms}}
      threads: 1
      timeout: 2s
  policies: {balance: least_connections}
at: 16s
changes:
  - {path: nodes.0.count, range: 1..10}
  - {path: workload.0.queue_limit, range: 0..1000, choices: [null]}
  - {path: workload.0.timeout, range: 10ms..10s, choices: [null]}
budget: 4
tests:
  - metric: clients.latency.p99
    max: 0.4
    say: {en: "99 % of answers under 400 ms", zh: "99% 的应答低于 400 ms"}
  - metric: clients.success
    min: 0.7
    say: {en: "At least 70 % answered", zh: "至少应答 70% 的请求"}
