#!/usr/bin/env bash
# Prints a made-up cluster as `kubectl get -o yaml` would, with the fields that no answer depends on: dump.sh [NODES].
# Each node has ten pods, one of them a daemon; each Deployment has 18 replicas and a disruption budget. A quarter of the
# Deployments spread over the zones, a quarter avoid their own pods. For every ten nodes one pod is pending.
set -euo pipefail
awk -v nodes="${1:-1000}" '
  # Lines are parted by "|", and indented as items of the list.
  function put(text) { gsub(/\|/, "\n  ", text); print "  " text }
  function begin(version, kind) { print "- apiVersion: " version; put("kind: " kind "|metadata:|  creationTimestamp: \"2026-03-02T08:00:00Z\"") }
  function end_metadata() { serial++; put(sprintf("  resourceVersion: \"%d\"|  uid: %08x-0000-4000-8000-000000000000", serial, serial)) }
  function host(n) { return sprintf("ip-10-0-%d-%d.example.internal", n / 250, n % 250) }
  function condition(type, status, at) {
    put("  - lastProbeTime: null|    lastTransitionTime: \"2026-03-02T08:00:" at "Z\"|    status: \"" status "\"|    type: " type)
  }

  function node(n,  pool, key, image) {
    pool = n % 20 == 19 ? "gpu" : n % 4 == 0 ? "large" : "general"
    begin("v1", "Node")
    put("  annotations:|    node.alpha.kubernetes.io/ttl: \"0\"|  labels:|    karpenter.sh/nodepool: " pool)
    put("    kubernetes.io/arch: amd64|    kubernetes.io/hostname: " host(n) "|    kubernetes.io/os: linux")
    put("    topology.kubernetes.io/zone: west-1" substr("abc", n % 3 + 1, 1) "|  name: " host(n))
    end_metadata()
    put("spec:|  providerID: example://" n)
    if (pool == "gpu") put("  taints:|  - effect: NoSchedule|    key: gpu")
    if (n % 97 == 50) put("  unschedulable: true")
    put("status:|  addresses:|  - address: " host(n) "|    type: Hostname")
    for (key = 0; key < 2; key++)
      put((key ? "  capacity:" : "  allocatable:") "|    cpu: " (pool == "large" ? "15890m" : "7910m") "|    memory: 31Gi|    pods: \"110\"")
    put("  conditions:|  - lastHeartbeatTime: \"2026-03-02T09:14:00Z\"|    status: \"True\"|    type: Ready|  images:")
    for (image = 0; image < 10; image++)
      put("  - names:|    - registry.example.org/app-" (n + image * 7) % apps ":1.0|    sizeBytes: " 40000000 * (image + 1))
    put("  nodeInfo:|    architecture: amd64|    kubeletVersion: v1.33.1|    operatingSystem: linux")
  }

  function pod(name, app, style, owner, cpu, on,  variable) {
    begin("v1", "Pod")
    put("  labels:|    app: " app "|    pod-template-hash: 5d8f7c|  name: " name "|  namespace: team-" style % 10)
    put("  ownerReferences:|  - apiVersion: apps/v1|    controller: true|    kind: " owner "|    name: " app (owner == "ReplicaSet" ? "-5d8f7c" : ""))
    end_metadata()
    put("spec:")
    if (style % 4 == 1) {
      put("  affinity:|    podAntiAffinity:|      requiredDuringSchedulingIgnoredDuringExecution:|      - labelSelector:")
      put("          matchLabels:|            app: " app "|        topologyKey: kubernetes.io/hostname")
    }
    put("  containers:|  - env:")
    for (variable = 0; variable < 6; variable++) put("    - name: SETTING_" variable "|      value: value-of-" app)
    put("    image: registry.example.org/" app ":1.0|    imagePullPolicy: IfNotPresent|    name: main")
    put("    ports:|    - containerPort: 8080|      protocol: TCP")
    put("    readinessProbe:|      failureThreshold: 3|      httpGet:|        path: /ready|        port: 8080|      periodSeconds: 10")
    put("    resources:|      limits:|        memory: 4Gi|      requests:|        cpu: " cpu "m|        memory: " 256 * (1 + style % 9) "Mi")
    put("    terminationMessagePath: /dev/termination-log|    volumeMounts:|    - mountPath: /var/run/token|      name: token")
    put("  dnsPolicy: ClusterFirst" (on == "" ? "" : "|  nodeName: " on) "|  priority: 0|  restartPolicy: Always")
    put("  schedulerName: default-scheduler|  terminationGracePeriodSeconds: 30|  tolerations:")
    put("  - effect: NoExecute|    key: node.kubernetes.io/not-ready|    operator: Exists|    tolerationSeconds: 300")
    put("  - effect: NoExecute|    key: node.kubernetes.io/unreachable|    operator: Exists|    tolerationSeconds: 300")
    if (style % 4 == 0) {
      put("  topologySpreadConstraints:|  - labelSelector:|      matchLabels:|        app: " app)
      put("    maxSkew: 1|    topologyKey: topology.kubernetes.io/zone|    whenUnsatisfiable: DoNotSchedule")
    }
    put("  volumes:|  - name: token|    projected:|      sources:|      - serviceAccountToken:|          path: token|status:|  conditions:")
    if (on == "") { condition("PodScheduled", "False", "00"); put("  phase: Pending"); return }
    condition("Initialized", "True", "02"); condition("Ready", "True", 10 + style % 40); condition("PodScheduled", "True", "00")
    put("  containerStatuses:|  - image: registry.example.org/" app ":1.0|    name: main|    ready: true|    restartCount: 0")
    put("    state:|      running:|        startedAt: \"2026-03-02T08:00:05Z\"|  phase: Running|  startTime: \"2026-03-02T08:00:00Z\"")
  }

  BEGIN {
    apps = int(nodes / 2)
    print "apiVersion: v1\nitems:"
    for (n = 0; n < nodes; n++) node(n)
    for (n = 0; n < nodes; n++) pod("logs-" n, "logs", 2, "DaemonSet", 100, host(n))
    for (a = 0; a < apps; a++) {
      for (r = 0; r < 18; r++) pod("app-" a "-5d8f7c-" r, "app-" a, a, "ReplicaSet", 100 * (2 + a % 7), host((a * 18 + r) % nodes))
      begin("apps/v1", "Deployment"); put("  name: app-" a "|  namespace: team-" a % 10); end_metadata(); put("spec:|  replicas: 18")
      put("  selector:|    matchLabels:|      app: app-" a "|  template:|    metadata:|      labels:|        app: app-" a)
      put("    spec:|      containers:|      - image: registry.example.org/app-" a ":1.0|        name: main")
      begin("policy/v1", "PodDisruptionBudget"); put("  name: app-" a "|  namespace: team-" a % 10); end_metadata()
      put("spec:|  maxUnavailable: 2|  selector:|    matchLabels:|      app: app-" a)
    }
    for (p = 0; p < nodes / 10; p++) pod("big-" p "-5d8f7c-0", "big-" p, p, "ReplicaSet", 14000, "")
    print "kind: List"
  }'
