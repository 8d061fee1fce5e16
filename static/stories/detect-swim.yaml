version: 1
title:
  en: Is a node down, or only slow?
  zh: 节点是宕机了，还是响应慢？
scenario: detect-swim
exact: true
steps:
  - after: 18500ms
    say:
      en: "In SWIM, the members watch each other: each one pings another in turn."
      zh: 在 SWIM 中，成员互相监视：每个成员轮流探测其他成员。
  - when: w3 is down
    point: w3
    say:
      en: w3 crashes, and nobody knows it yet.
      zh: w3 突然宕机，但还没有谁知道。
  - after: 1200ms
    point: w6
    say:
      en: w6 pings w3, and gets no answer. That could also be a slow network.
      zh: w6 探测 w3，却等不到应答。但这也可能只是网络慢。
  - after: 500ms
    point: w6
    say:
      en: So w6 asks three other members to ping w3 for it.
      zh: 于是 w6 请另外三个成员代为探测 w3。
  - after: 400ms
    point: w6
    say:
      en: They get no answer either. Even now, w6 only suspects w3.
      zh: 它们也等不到应答。即便如此，w6 也只是怀疑 w3。
  - after: 1900ms
    say:
      en: The suspicion spreads. If w3 were alive, it would hear of it and object.
      zh: 怀疑逐渐传开。w3 要是还活着，就会听到消息并出面反驳。
  - when: w3 is suspected
    point: w3
    say:
      en: w3 stays silent, and is declared dead after 6 s. That patience avoids false alarms.
      zh: w3 始终沉默，6 秒后被判定为宕机。多等这一会儿，换来的是不误报。
    button:
      en: Try it without asking others
      zh: 试试不请别人代为探测
