version: 1
title:
  en: Can an entry on a majority be lost?
  zh: 多数节点都有的条目还会丢吗？
scenario: figure-8
exact: true
steps:
  - show: [logs, terms, roles]
    say:
      en: Earlier leaders crashed and left these logs, which disagree about entry 2.
      zh: 之前的领导者相继宕机，留下了这些日志：它们的第 2 条并不一致。
  - when: n1 leads
    show: [messages, votes]
    point: n1
    say:
      en: n1 wins term 4. Its entry 2 is from term 2, and only n2 has a copy.
      zh: n1 在任期 4 当选。它的第 2 条来自任期 2，只有 n2 存有副本。
  - when: log of n3 >= 2
    point: n3
    say:
      en: n1 copies entry 2 to n3, so that a majority has it.
      zh: n1 把第 2 条复制给 n3，这样多数节点就都有它了。
  - after: 10ms
    show: [commit]
    point: n1
    say:
      en: Yet n1 does not commit it, because it is from an earlier term. Why so careful?
      zh: n1 却不提交它，因为它来自旧任期。为什么要这么谨慎？
  - when: n1 is down
    point: n1
    say:
      en: n1 crashes before an entry of its own term has reached a majority.
      zh: n1 还没把本任期的条目复制到多数节点，就宕机了。
  - when: n5 leads
    point: n5
    say:
      en: n3 and n4 elect n5, because its last entry, from term 3, is newer than theirs.
      zh: n3 和 n4 选出 n5：它的最后一条来自任期 3，比它们的都新。
  - when: on overwrite
    say:
      en: n5 overwrites entry 2, although a majority had it. Luckily, it was never committed.
      zh: n5 覆盖第 2 条，尽管多数节点都存过它。幸好它从未提交。
  - when: commit of leader >= 3
    point: n5
    say:
      en: So a leader counts copies only of its own term’s entries. Entry 3 commits all before it.
      zh: 所以领导者只为本任期的条目统计副本。第 3 条一提交，之前的条目也随之提交。
    button:
      en: Try committing by counting copies
      zh: 试试按副本数提交
