version: 1
title:
  en: Why does a stall become an outage?
  zh: 短暂停顿为何变成持续故障？
scenario: metastable
exact: true
steps:
  - after: 4500ms
    say:
      en: About 70 requests come each second, and the server can handle 100. All is well.
      zh: 每秒大约来 70 个请求，服务器能处理 100 个，一切正常。
  - when: w1 is paused
    after: 400ms
    say:
      en: The server stalls for one second, and requests pile up in its queue.
      zh: 服务器停顿一秒，请求在队列里越积越多。
  - when: w1 is up
    say:
      en: The stall ends. But clients give up after half a second, and they try again.
      zh: 停顿随即结束。可是客户端只等半秒，超时就重试。
  - after: 3s
    say:
      en: With the retries, about 140 attempts come each second, more than the server can handle.
      zh: 算上重试，每秒约有 140 次尝试，超出了服务器的能力。
  - after: 6s
    say:
      en: The server works flat out, but only on attempts whose clients have already given up.
      zh: 服务器全速运转，处理的却全是客户端早已放弃的尝试。
  - after: 25s
    say:
      en: The cause is long gone, yet the outage feeds itself. To end it, limit the retries or the queue.
      zh: 诱因早已消失，故障却在自我维持。要结束它，就得限制重试或队列长度。
    button:
      en: Try a retry budget
      zh: 试试重试预算
