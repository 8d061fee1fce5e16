version: 1
title:
  en: Which keys move when a node leaves?
  zh: 节点离开时，哪些键要迁移？
scenario: sessions-ketama
exact: true
steps:
  - after: 30s
    say:
      en: Keys and nodes are hashed onto one ring. A key belongs to the next node clockwise.
      zh: 键和节点都哈希到同一个环上。每个键归顺时针方向的下一个节点。
  - after: 20s
    say:
      en: Each node has 160 points on the ring, so each owns about a fifth of the keys.
      zh: 每个节点在环上有 160 个点，所以各自分到大约五分之一的键。
  - when: node2 is removed
    after: 1s
    say:
      en: node2 leaves. Only its own keys move, and they spread over all the others.
      zh: node2 离开。只有它的键需要迁移，而且分散到其余各个节点。
  - say:
      en: That is 20 % of the keys. With the hash modulo the number of nodes, it would be 81 %.
      zh: 迁移的键只占 20%。如果用哈希值对节点数取模，会有 81% 的键迁移。
  - when: 5 workers
    after: 1s
    say:
      en: node6 joins and takes its share. Again, no key moves between the nodes that stayed.
      zh: node6 加入，分走自己的一份。留下的节点之间，依然没有键迁移。
    button:
      en: Try the hash modulo the nodes
      zh: 试试哈希取模
