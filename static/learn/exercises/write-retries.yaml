title:
  en: "Write backoff with jitter"
  zh: "编写带抖动的退避"
task:
  en: "60 requests arrive at once at a queue of 5. delay returns the seconds until a rejected client tries again, or () to give up. With this script they all return together. Get every request answered, with few attempts."
  zh: "60 个请求同时涌向长度为 5 的队列。delay 返回被拒绝的客户端再次尝试前等待的秒数，返回 () 则放弃。按这个脚本，它们总是一起回来。请用较少的尝试次数，让每个请求都得到应答。"
hints:
  - en: "random() is a number from 0 to 1. Multiply the delay by it, so that clients return one by one."
    zh: "random() 是 0 到 1 之间的随机数。用它乘以等待时间，客户端就会陆续回来。"
  - en: "pow(2, attempt) doubles the delay with each attempt. Do not give up too early."
    zh: "pow(2, attempt) 使等待时间随每次尝试加倍。不要过早放弃。"
scenario:
  version: 1
  title: Write backoff with jitter
  seed: 1
  until: 40s
  nodes: [{count: 1}]
  workload:
    - {class: requests, limit: 10, arrivals: {poisson: {rate: 1}}, service: {fixed: 30ms}}
  policies:
    retry: {fixed: {attempts: 3, base: 100ms}}
    admit: {queue_length: {limit: 5}}
  script:
    - {at: 2s, submit: {class: requests, count: 60, work: 30ms}}
at: 3s
write: retry
start: |
  fn delay(attempt) {
      if attempt >= 3 { return (); }
      0.1
  }
tests:
  - metric: clients.failed
    max: 0
    say: {en: "No request fails", zh: "没有请求失败"}
  - metric: clients.amplification
    max: 2.5
    say: {en: "A request takes at most 2.5 attempts on average", zh: "每个请求平均至多尝试 2.5 次"}
  - metric: clients.latency.mean
    max: 2
    say: {en: "The mean latency is at most 2 s", zh: "平均延迟不超过 2 秒"}
