version: 1
title: A semaphore on ZooKeeper
summary: Four clients create ephemeral sequential nodes, and the two lowest hold a permit. A crashes with one; its session ends, and the permit passes on.
seed: 3
store:
  control: {zab: {nodes: 3}}
  clients: {count: 4, start: 300ms}
  recipe: {kind: semaphore, style: zookeeper, ttl: 300ms, hold: 400ms}
  script:
    - {at: 500ms, crash: A}
