version: 1
title: "Single-decree Paxos"
summary: Three servers, and two clients that each write and then read, have 16,668 states. In every one the answers are linearizable.
model:
  paxos:
    clients: 2
