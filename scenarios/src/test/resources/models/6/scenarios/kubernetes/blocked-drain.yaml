name: blocked-drain
teaches: "a disruption budget that requires every replica blocks the maintenance of a node"
description: >
  A deployment has two replicas, and its budget requires two. The drain of a node retries its eviction
  without end, while everything looks healthy. A third replica lets it finish without a failed request.
duration: 10m

topology:
  nodes:
    - { role: kubernetes, count: 2 }
    - { role: client }

services:
  graph:
    - { name: web }

kubernetes:
  objects:
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 2
        template: { spec: { containers: [{ readinessProbe: { httpGet: { path: /healthz, port: 8080 } } }] } }
    - { kind: PodDisruptionBudget, metadata: { name: web }, spec: { minAvailable: 2, selector: { matchLabels: { app: web } } } }

workloads:
  - { name: users, target: services, start: 2s, open: { rate: 2/s }, mix: { read: 1 } }

timeline:
  - { at: 1m, for: 8m30s, fault: chaos kube drain --nodes kubernetes-0 }
  - { at: 8m, fault: chaos kube scale --object deployment/web --replicas 3 }

expect:
  - { metric: 'count(kube_pod_info{node="kubernetes-0"})', comparator: equal, value: 1, end: 8m }
  - { alert: DrainBlocked, start: 6m, end: 8m }
  - { metric: 'count(kube_pod_info{node="kubernetes-1"})', comparator: equal, value: 3 }
  - { metric: sum(kube_node_spec_unschedulable), comparator: equal, value: 0 }
  - { measure: request-success, comparator: at-least, value: 100% }
