version: 1
title: A barrier on ZooKeeper
summary: Each client adds a node when it arrives, and watches the others. None passes before the slowest has arrived, in either round.
seed: 1
store:
  control: {zab: {nodes: 3}}
  clients: {start: 300ms, think: {uniform: {low: 20ms, high: 300ms}}}
  recipe: {kind: barrier, style: zookeeper, rounds: 2}
