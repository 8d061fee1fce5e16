version: 1
title:
  en: Can Paxos fail to choose a value?
  zh: Paxos 会一直选不出值吗？
scenario: paxos-duel
exact: true
steps:
  - after: 8ms
    say:
      en: n1 wants its value to be chosen. First it asks the four acceptors to promise ballot 1.1.
      zh: n1 想让自己的值被选定。它先请四个接受者对提案 1.1 作出承诺。
  - after: 20ms
    say:
      en: n1 gets a majority of promises, and sends its value. But then n2 starts a higher ballot.
      zh: n1 得到多数承诺，发出自己的值。可就在这时，n2 发起编号更大的提案。
  - after: 9ms
    say:
      en: n2 and n4 promised the higher ballot first, so they refuse. Two of four is no majority.
      zh: n2 和 n4 已先承诺了更大的提案号，于是拒绝了 n1。四个里只有两个接受，不够多数。
  - after: 15ms
    say:
      en: Now n2 gets its promises and sends a value, but n1 tries again with a higher ballot still.
      zh: 轮到 n2 得到多数承诺并发出值，n1 却又用更大的提案号重试。
  - after: 8ms
    say:
      en: This time n1 and n3 refuse. Each proposer spoils the other’s ballot.
      zh: 这次是 n1 和 n3 拒绝。两个提议者互相搅黄了对方的提案。
  - after: 540ms
    say:
      en: This goes on for 26 ballots, and nothing is chosen. A random wait before each retry would end the duel.
      zh: 如此往复 26 个提案，始终选不出值。每次重试前随机等一会儿，就能结束这场僵持。
    button:
      en: Try a random wait
      zh: 试试随机等待
