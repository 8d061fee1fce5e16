version: 1
title: "Paxos: two proposers share a ballot"
summary: Ballots do not name their proposer. Two proposers get promises for the same ballot, and each has its own value chosen.
schedule:
  control: {paxos: {mistake: same_ballot}}
  steps:
    - timeout n1
    - campaign n3
    - talk n1 n3
