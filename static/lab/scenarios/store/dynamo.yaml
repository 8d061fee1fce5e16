version: 1
title: "Dynamo: R + W > N is not enough"
summary: "Three replicas, and reads and writes wait for two, so they always meet. This run is linearizable. Hunt for one that is not: a write that is still on its way is read, and then not read."
seed: 1
store:
  quorum: {n: 3, r: 2, w: 2, read_repair: true}
  network: {latency: {lognormal: {mean: 12ms, sigma: 1.5}}}
  clients: {operations: 18, think: {exponential: {mean: 3ms}}}
