name: node-lost
teaches: "Kubernetes reports a dead node as ready until a grace period ends, and evicts its pod 5 minutes later"
description: >
  A node loses power, and Kubernetes is the last to notice. Its scrapes fail at once, but the node
  stays Ready for the grace period. Its pod stays in the phase Running and is evicted five minutes
  later. When the node returns, it gets a new pod.
duration: 9m

topology:
  nodes:
    - { role: service, service: web, count: 3 }
    - { role: client }

services:
  graph:
    - { name: web }

workloads:
  - name: users
    target: services
    start: 2s
    open: { rate: 2/s, sessions: 10 }
    mix: { read: 1 }
    requests: { retries: 2, backoff: 10ms }

timeline:
  - { at: 1m, for: 7m, fault: chaos node crash --kind power --nodes web-1 }

expect:
  - { metric: 'up{instance="web-1:9100"}', comparator: equal, value: 0, end: 90s }
  - metric: kube_node_status_condition{node="web-1", condition="Ready", status="true"}
    comparator: equal
    value: 1
    end: 90s
    comment: within the grace period
  - { metric: 'kube_deployment_status_replicas_available{deployment="web"}', comparator: equal, value: 2, end: 2m }
  - metric: kube_pod_status_phase{pod="web-1", phase="Running"}
    comparator: equal
    value: 1
    end: 7m
    comment: an alert on the phase misses the failure
  - { metric: count(kube_pod_deletion_timestamp), comparator: equal, value: 1, end: 7m }
  - { metric: 'kube_deployment_status_replicas_available{deployment="web"}', comparator: equal, value: 3 }
  - { alert: NodeNotReady, start: 4m, end: 6m }
  - { measure: request-success, comparator: at-least, value: 99%, comment: users retry on other pods }
