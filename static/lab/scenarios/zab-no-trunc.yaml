version: 1
title: "Zab: a returning server is not truncated"
summary: A returning server gets the transactions that it lacks and keeps one that was never committed. Its history differs from all others (ZOOKEEPER-1154).
schedule:
  control: {zab: {reads: log, mistake: no_truncation}}
  steps:
    - campaign n2
    - talk n2 n3
    - write n2
    - campaign n3
    - talk n1 n3
    - write n3
    - talk n1 n2 n3
