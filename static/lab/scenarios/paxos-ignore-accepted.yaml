version: 1
title: "Paxos: a proposer keeps its own value"
summary: A promise reports an accepted value, and the proposer proposes its own. Two values are chosen.
schedule:
  control: {paxos: {mistake: own_value}}
  steps:
    - campaign n2
    - exchange Prepare n2 n1
    - deliver Accept n2 n3
    - campaign n3
    - talk n1 n3
    - exchange Accepted n3 n2
