version: 1
title: Paxos, same_ballot
seed: 6
until: 300ms
control: {paxos: {mistake: same_ballot}}
nodes: []
network: {latency: {fixed: 5ms}}
