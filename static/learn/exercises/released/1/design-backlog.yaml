title: {en: "Work off the backlog", zh: "消化积压"}
task:
  en: "Every upload leaves a photo in a queue to be resized. For 10 s, uploads come six times as fast. Let no photo wait more than 7 s, with at most 11 cores."
  zh: "每次上传都会把一张照片放进队列，等待缩放。上传速率会涨到六倍，持续 10 秒。最多用 11 核，让每张照片的等待不超过 7 秒。"
hints:
  - en: "A consumer resizes one photo at a time, 5 in a second, however many cores it has. Which cores are idle?"
    zh: "不管有多少核，一个消费者一次只处理一张照片，每秒 5 张。哪些核闲着？"
  - en: "The consumers need not keep up with the burst. They have its 10 s and 7 s more for about 600 photos."
    zh: "消费者不必跟上高峰的速率。约 600 张照片，只要在高峰的 10 秒加上之后的 7 秒内处理完即可。"
scenario:
  version: 1
  title: Work off the backlog
  seed: 1
  until: 40s
  network: {latency: 500us}
  nodes:
    - {name: web, count: 5}
    - {name: resize, count: 3, cpu: 2}
  workload:
    - class: web
      nodes: [web]
      arrivals: {table: [{at: 0s, rate: 10}, {at: 10s, rate: 60}, {at: 20s, rate: 10}]}
      service: {exponential: {mean: 18ms}}
      threads: 16
      calls: [{class: resize, async: true}]
    - {class: resize, nodes: [resize], service: {fixed: 200ms}, threads: 1, binding: late}
  policies: {balance: least_connections}
at: 20s
changes:
  - {path: nodes.0.count, range: 1..8}
  - {path: nodes.1.count, range: 1..16}
  - {path: nodes.1.cpu, range: 1..4, whole: true}
  - {path: workload.1.queue_limit, range: 1..1000, choices: [null]}
budget: 11
tests:
  - metric: layers.resize.backlog.peak_age
    max: 7
    say: {en: "No photo waits more than 7 s", zh: "照片最多等待 7 秒"}
  - metric: layers.resize.error_rate
    max: 0
    say: {en: "No photo is lost", zh: "不丢失任何照片"}
  - metric: requests.latency.p99
    max: 0.3
    say: {en: "99 % of uploads under 300 ms", zh: "99% 的上传低于 300 ms"}
