# A made-up shop on twelve nodes in three zones. Anchors stand for what kubectl would repeat.
apiVersion: v1
kind: List
items:
- kind: Node
  metadata: {name: a1, labels: {topology.kubernetes.io/zone: a, karpenter.sh/nodepool: general}}
  status: &node
    allocatable: {cpu: 8, memory: 16Gi}
    conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2026-03-02T09:14:00Z"}]
- kind: Node
  metadata: {name: a2, labels: {topology.kubernetes.io/zone: a, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: a3, labels: {topology.kubernetes.io/zone: a, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: a4, labels: {topology.kubernetes.io/zone: a, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: b1, labels: {topology.kubernetes.io/zone: b, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: b2, labels: {topology.kubernetes.io/zone: b, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: b3, labels: {topology.kubernetes.io/zone: b, karpenter.sh/nodepool: gpu}}
  spec: {taints: [{key: gpu, value: "true", effect: NoSchedule}]}
  status: {allocatable: {cpu: 8, memory: 32Gi, nvidia.com/gpu: 1}}
- kind: Node
  metadata: {name: b4, labels: {topology.kubernetes.io/zone: b, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: c1, labels: {topology.kubernetes.io/zone: c, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: c2, labels: {topology.kubernetes.io/zone: c, karpenter.sh/nodepool: general}}
  status: *node
- kind: Node
  metadata: {name: c3, labels: {topology.kubernetes.io/zone: c, karpenter.sh/nodepool: gpu}}
  spec: {taints: [{key: gpu, value: "true", effect: NoSchedule}]}
  status: {allocatable: {cpu: 8, memory: 32Gi, nvidia.com/gpu: 1}}
- kind: Node
  metadata: {name: c4, labels: {topology.kubernetes.io/zone: c, karpenter.sh/nodepool: general}}
  spec: {unschedulable: true}
  status: *node

- kind: Pod
  metadata:
    name: checkout-1
    <<: &checkout
      namespace: shop
      labels: {app: checkout, pod-template-hash: 5d8f}
      ownerReferences: [{kind: ReplicaSet, name: checkout-5d8f, controller: true}]
  spec:
    nodeName: a2
    <<: &checkout-spec
      containers: [{resources: {requests: {cpu: 2, memory: 4Gi}}, readinessProbe: {initialDelaySeconds: 20}}]
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: checkout}}}
- {kind: Pod, metadata: {name: checkout-2, <<: *checkout}, spec: {nodeName: a4, <<: *checkout-spec}}
- {kind: Pod, metadata: {name: checkout-3, <<: *checkout}, spec: {nodeName: b1, <<: *checkout-spec}}
- {kind: Pod, metadata: {name: checkout-4, <<: *checkout}, spec: {nodeName: b4, <<: *checkout-spec}}
- {kind: Pod, metadata: {name: checkout-5, <<: *checkout}, spec: {nodeName: c2, <<: *checkout-spec}}
- kind: Pod
  metadata: {name: checkout-6, creationTimestamp: "2026-03-02T09:00:00Z", <<: *checkout}
  spec: *checkout-spec
  status:
    phase: Pending
    conditions:
    - type: PodScheduled
      status: "False"
      message: >-
        0/12 nodes are available: 1 node(s) were unschedulable, 2 node(s) had untolerated taint {gpu: true},
        3 node(s) didn't match pod topology spread constraints, 6 Insufficient cpu.

- kind: Pod
  metadata:
    name: web-1
    <<: &web
      namespace: shop
      labels: {app: web, pod-template-hash: 5d8f}
      ownerReferences: [{kind: ReplicaSet, name: web-5d8f, controller: true}]
  spec:
    nodeName: a1
    <<: &web-spec
      containers: [{resources: {requests: {cpu: 1, memory: 1Gi}}, readinessProbe: {initialDelaySeconds: 5}}]
- {kind: Pod, metadata: {name: web-2, <<: *web}, spec: {nodeName: a1, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-3, <<: *web}, spec: {nodeName: a2, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-4, <<: *web}, spec: {nodeName: a3, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-5, <<: *web}, spec: {nodeName: a4, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-6, <<: *web}, spec: {nodeName: a4, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-7, <<: *web}, spec: {nodeName: b1, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-8, <<: *web}, spec: {nodeName: b1, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-9, <<: *web}, spec: {nodeName: b2, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-10, <<: *web}, spec: {nodeName: b2, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-11, <<: *web}, spec: {nodeName: b4, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-12, <<: *web}, spec: {nodeName: b4, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-13, <<: *web}, spec: {nodeName: c1, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-14, <<: *web}, spec: {nodeName: c2, <<: *web-spec}}
- {kind: Pod, metadata: {name: web-15, <<: *web}, spec: {nodeName: c2, <<: *web-spec}}

- kind: Pod
  metadata:
    name: search-1
    <<: &search
      namespace: shop
      labels: {app: search, pod-template-hash: 5d8f}
      ownerReferences: [{kind: ReplicaSet, name: search-5d8f, controller: true}]
  spec:
    nodeName: a4
    <<: &search-spec
      containers: [{resources: {requests: {cpu: 2500m, memory: 3Gi}}, readinessProbe: {initialDelaySeconds: 45}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: search}}}
- {kind: Pod, metadata: {name: search-2, <<: *search}, spec: {nodeName: b1, <<: *search-spec}}
- {kind: Pod, metadata: {name: search-3, <<: *search}, spec: {nodeName: b2, <<: *search-spec}}
- {kind: Pod, metadata: {name: search-4, <<: *search}, spec: {nodeName: b4, <<: *search-spec}}
- {kind: Pod, metadata: {name: search-5, <<: *search}, spec: {nodeName: c1, <<: *search-spec}}
- {kind: Pod, metadata: {name: search-6, <<: *search}, spec: {nodeName: c2, <<: *search-spec}}

- kind: Pod
  metadata:
    name: orders-db-0
    <<: &orders-db
      namespace: shop
      labels: {app: orders-db}
      ownerReferences: [{kind: StatefulSet, name: orders-db, controller: true}]
  spec:
    nodeName: a3
    volumes: [{persistentVolumeClaim: {claimName: orders-0}}]
    <<: &orders-db-spec
      containers: [{resources: {requests: {cpu: 2, memory: 6Gi}}, readinessProbe: {initialDelaySeconds: 30}}]
- {kind: Pod, metadata: {name: orders-db-1, <<: *orders-db}, spec: {nodeName: b2, volumes: [{persistentVolumeClaim: {claimName: orders-1}}], <<: *orders-db-spec}}
- {kind: Pod, metadata: {name: orders-db-2, <<: *orders-db}, spec: {nodeName: c1, volumes: [{persistentVolumeClaim: {claimName: orders-2}}], <<: *orders-db-spec}}

- kind: Pod
  metadata:
    name: cart-1
    <<: &cart
      namespace: shop
      labels: {app: cart, pod-template-hash: 5d8f}
      ownerReferences: [{kind: ReplicaSet, name: cart-5d8f, controller: true}]
  spec:
    nodeName: a1
    <<: &cart-spec
      containers: [{resources: {requests: {cpu: 400m, memory: 2Gi}}}]
- {kind: Pod, metadata: {name: cart-2, <<: *cart}, spec: {nodeName: a4, <<: *cart-spec}}
- {kind: Pod, metadata: {name: cart-3, <<: *cart}, spec: {nodeName: b4, <<: *cart-spec}}

- kind: Pod
  metadata:
    name: report-1
    <<: &report
      namespace: shop
      labels: {app: report}
      ownerReferences: [{kind: Job, name: report, controller: true}]
  spec:
    nodeName: c1
    <<: &report-spec
      containers: [{resources: {requests: {cpu: 800m, memory: 1Gi}}}]

- kind: Pod
  metadata:
    name: ranker-1
    <<: &ranker
      namespace: models
      labels: {app: ranker, pod-template-hash: 5d8f}
      ownerReferences: [{kind: ReplicaSet, name: ranker-5d8f, controller: true}]
  spec:
    nodeName: b3
    <<: &ranker-spec
      containers: [{resources: {requests: {cpu: 4, memory: 16Gi, nvidia.com/gpu: 1}}}]
      tolerations: [{key: gpu, operator: Exists}]
      nodeSelector: {karpenter.sh/nodepool: gpu}
- {kind: Pod, metadata: {name: ranker-2, <<: *ranker}, spec: {nodeName: c3, <<: *ranker-spec}}
- kind: Pod
  metadata: {name: ranker-3, creationTimestamp: "2026-03-02T09:00:00Z", <<: *ranker}
  spec: *ranker-spec

- kind: Pod
  metadata:
    name: logs-1
    <<: &logs
      namespace: kube-system
      labels: {app: logs}
      ownerReferences: [{kind: DaemonSet, name: logs, controller: true}]
  spec:
    nodeName: a1
    <<: &logs-spec
      containers: [{resources: {requests: {cpu: 100m, memory: 256Mi}}}]
      tolerations: [{operator: Exists}]
      priorityClassName: system-node-critical
- {kind: Pod, metadata: {name: logs-2, <<: *logs}, spec: {nodeName: a2, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-3, <<: *logs}, spec: {nodeName: a3, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-4, <<: *logs}, spec: {nodeName: a4, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-5, <<: *logs}, spec: {nodeName: b1, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-6, <<: *logs}, spec: {nodeName: b2, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-7, <<: *logs}, spec: {nodeName: b3, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-8, <<: *logs}, spec: {nodeName: b4, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-9, <<: *logs}, spec: {nodeName: c1, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-10, <<: *logs}, spec: {nodeName: c2, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-11, <<: *logs}, spec: {nodeName: c3, <<: *logs-spec}}
- {kind: Pod, metadata: {name: logs-12, <<: *logs}, spec: {nodeName: c4, <<: *logs-spec}}

- {kind: PodDisruptionBudget, metadata: {name: checkout, namespace: shop}, spec: {minAvailable: 4, selector: {matchLabels: {app: checkout}}}}
- {kind: PodDisruptionBudget, metadata: {name: web, namespace: shop}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}}
- {kind: PodDisruptionBudget, metadata: {name: orders-db, namespace: shop}, spec: {minAvailable: 2, selector: {matchLabels: {app: orders-db}}}}
- {kind: PersistentVolumeClaim, metadata: {name: orders-0, namespace: shop}, spec: {volumeName: disk-a}}
- kind: PersistentVolume
  metadata: {name: disk-a}
  spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}
- {kind: PersistentVolumeClaim, metadata: {name: orders-1, namespace: shop}, spec: {volumeName: disk-b}}
- kind: PersistentVolume
  metadata: {name: disk-b}
  spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [b]}]}]}}}
- {kind: PersistentVolumeClaim, metadata: {name: orders-2, namespace: shop}, spec: {volumeName: disk-c}}
- kind: PersistentVolume
  metadata: {name: disk-c}
  spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [c]}]}]}}}
