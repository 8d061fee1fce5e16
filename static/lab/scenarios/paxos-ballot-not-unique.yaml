version: 1
title: "Paxos: two proposers share a ballot"
summary: Ballots do not name their proposer. One acceptor promises both, and accepts one value after the other.
schedule:
  control: {paxos: {mistake: same_ballot}}
