version: 1
title: A busy register
summary: Five clients and a hundred operations on one key, with quorums and no write-back. Nearly every answer fits into one order, until a read fits nowhere.
seed: 3
store:
  quorum: {n: 3, r: 2, w: 2}
  network: {latency: {lognormal: {mean: 12ms, sigma: 1.5}}}
  clients: {count: 5, operations: 100, think: {exponential: {mean: 5ms}}}
