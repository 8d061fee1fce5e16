version: 1
title:
  en: Can refusing calls help a server?
  zh: 拒绝调用能帮服务器恢复吗？
scenario: circuit-breaker
exact: true
steps:
  - after: 2500ms
    say:
      en: Every call passes a circuit breaker, which counts how many of them fail.
      zh: 每次调用都要经过熔断器，它统计有多少调用失败。
  - when: w1 is paused
    after: 2500ms
    say:
      en: The server stalls. Calls time out, and their retries make the queue longer.
      zh: 服务器陷入停顿。调用接连超时，重试又让队列变得更长。
  - when: failures.breaker_open >= 1
    after: 1s
    say:
      en: Once too many calls have failed, the breaker opens and refuses new calls at once.
      zh: 失败的调用一多，熔断器就断开，新的调用一来就被拒绝。
  - when: w1 is idle
    say:
      en: With no new calls coming, the server works off its backlog.
      zh: 没有新的调用进来，服务器逐渐清空积压。
  - when: w1 is busy
    say:
      en: After four seconds, the breaker lets three trial calls through.
      zh: 四秒之后，熔断器放行三次试探调用。
  - after: 4s
    say:
      en: They succeed, so the breaker closes again. Refusing a few calls saves the rest.
      zh: 试探成功，熔断器重新闭合。拒绝少数调用，保住了其余的调用。
    button:
      en: Try a shorter wait
      zh: 试试缩短等待
