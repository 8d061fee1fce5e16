version: 1
title: "Zab: a returning server is not truncated"
summary: A returning server gets the transactions that it lacks and keeps one that was never committed. Its history differs from all others (ZOOKEEPER-1154).
schedule:
  control: {zab: {reads: read_index, mistake: no_truncation}}
