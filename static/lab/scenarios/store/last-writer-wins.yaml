version: 1
title: Last writer wins loses a write
summary: "A's clock is 100 ms ahead. B writes after A has finished and is acknowledged, but its timestamp is lower: no replica keeps the write, and not even B reads it."
seed: 1
store:
  quorum: {n: 3, r: 2, w: 2, ahead: {A: 100ms}}
  network: {latency: {uniform: {low: 5ms, high: 15ms}}}
  script:
    - {at: 0s, client: A, write: {x: 1}}
    - {at: 40ms, client: B, write: {x: 2}}
    - {at: 80ms, client: C, read: x}
    - {at: 80ms, client: B, read: x}
    - {at: 120ms, client: C, write: {x: 3}}
    - {at: 160ms, client: A, read: x}
