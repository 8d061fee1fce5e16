title: {en: "Sell without reviews", zh: "没有评价也照样卖"}
task:
  en: "The reviews service almost stops for 8 s, and takes the whole shop with it. Keep 99 % of pages under 400 ms, and show reviews whenever you can, with at most 8 cores."
  zh: "评价服务几乎停摆 8 秒，把整个商店都拖垮了。最多用 8 核，让 99% 的页面在 400 ms 内返回，并尽量显示评价。"
hints:
  - en: "A page without reviews is better than no page. If an optional call fails, its caller goes on."
    zh: "没有评价的页面总比打不开好。可选的调用失败后，调用方会继续执行。"
  - en: "A slow call fails only at its timeout. Choose one that healthy calls rarely reach, and that leaves time for the rest of the page."
    zh: "慢调用要等到超时才算失败。超时时间要让正常的调用很少触及，还要给页面的其余部分留出时间。"
scenario:
  version: 1
  title: Sell without reviews
  seed: 1
  until: 30s
  network: {latency: 500us}
  nodes:
    - {name: web, count: 2}
    - {name: products, cpu: 2}
    - {name: reviews, count: 2, cpu: 2}
  workload:
    - class: web
      nodes: [web]
      arrivals: {poisson: {rate: 60}}
      service: {exponential: {mean: 5ms}}
      threads: 20
      queue_limit: 50
      calls: [products, reviews]
    - {class: products, nodes: [products], service: {exponential: {mean: 10ms}}}
    - {class: reviews, nodes: [reviews], service: {exponential: {mean: 30ms}}, timeout: 3s}
  policies: {balance: least_connections, client: {cancel: true}}
  script:
    - {at: 10s, slow: {node: reviews, factor: 0.02}}
    - {at: 18s, slow: {node: reviews, factor: 1}}
at: 15s
changes:
  - {path: nodes.0.count, range: 1..6}
  - {path: nodes.2.count, range: 1..6}
  - {path: workload.2.timeout, range: 5ms..10s, choices: [null]}
  - {path: workload.0.calls.1.optional, choices: [false, true]}
budget: 8
tests:
  - metric: requests.latency.p99
    max: 0.4
    say: {en: "99 % under 400 ms", zh: "99% 的请求低于 400 ms"}
  - metric: clients.degraded_share
    max: 0.33
    say: {en: "At most 33 % without reviews", zh: "缺少评价的页面不超过 33%"}
