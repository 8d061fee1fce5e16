version: 1
title: "Paxos: a proposer keeps its own value"
summary: A promise reports an accepted value, and the proposer proposes its own. Two values are chosen.
schedule:
  control: {paxos: {mistake: own_value}}
