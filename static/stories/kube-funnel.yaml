version: 1
title:
  en: Why is this pod pending?
  zh: 这个 Pod 为什么 Pending？
scenario: kube-funnel
exact: true
steps:
  - after: 15s
    say:
      en: To place a pod, Kubernetes first filters out the nodes that cannot take it.
      zh: 放置 Pod 时，Kubernetes 先过滤掉容纳不了它的节点。
  - say:
      en: For batch-9, two nodes passed. They were scored, and east-2 won.
      zh: 对 batch-9 来说，有两个节点通过了过滤。再经过打分，east-2 胜出。
  - when: time >= 20s
    say:
      en: urgent-1 needs two CPUs. Four nodes are too full and vault has a taint, so it is pending.
      zh: urgent-1 需要两个 CPU。四个节点余量不足，vault 又有污点，它只能等待调度（Pending）。
  - after: 500ms
    say:
      en: But it has a high priority, so the scheduler evicts batch-6 to make room.
      zh: 不过它的优先级高，调度器驱逐 batch-6，为它腾出位置。
  - when: services.urgent.ready >= 1
    say:
      en: urgent-1 starts. That leaves batch-6 pending, and each node’s row says why.
      zh: urgent-1 随即启动。这下轮到 batch-6 等待调度，每个节点那一行都写着原因。
    button:
      en: Try it on an example cluster
      zh: 在示例集群上试试
