version: 1
title: Version vectors keep siblings
summary: Two clients write one key at once, and the store keeps version vectors. Neither A nor B knew of the other's write, so a read returns both, which no register could. C has read both, and its write replaces them. Nothing is lost.
seed: 1
store:
  quorum: {n: 3, r: 2, w: 2, versions: vectors, ahead: {A: 100ms}}
  promise: eventual
  network: {latency: {uniform: {low: 5ms, high: 15ms}}}
  script:
    - {at: 0s, client: A, write: {x: 1}}
    - {at: 40ms, client: B, write: {x: 2}}
    - {at: 80ms, client: C, read: x}
    - {at: 80ms, client: B, read: x}
    - {at: 120ms, client: C, write: {x: 3}}
    - {at: 160ms, client: A, read: x}
