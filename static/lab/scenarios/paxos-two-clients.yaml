version: 1
title: "Single-decree Paxos"
summary: Three servers, and two clients that each write and then read, have 16,668 states. In every one the answers are linearizable.
model:
  paxos:
    clients: 2
    steps:
      - deliver Put C1 S1
      - deliver Prepare S1 S2
      - deliver Promise S2 S1
      - deliver Accept S1 S2
      - deliver Accepted S2 S1
      - deliver Decided S1 S2
      - deliver PutOk S1 C1
      - deliver Get C1 S2
