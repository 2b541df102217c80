name: stuck-rollout
teaches: "a rollout that cannot start its first pod harms no user, and waits until someone rolls it back"
description: >
  A release names an image that does not exist. The rolling update keeps all old pods, so requests
  succeed, and Kubernetes only marks the deployment as stuck after its deadline. It never rolls back by itself.
duration: 9m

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
        replicas: 3
        progressDeadlineSeconds: 180
        template: { spec: { containers: [{ readinessProbe: { httpGet: { path: /healthz, port: 8080 } } }] } }

workloads:
  - { name: users, target: services, start: 2s, open: { rate: 2/s }, mix: { read: 1 } }

timeline:
  - { at: 1m, fault: chaos kube break --object deployment/web --with wrong-image }
  - { at: 7m, fault: chaos kube undo --object deployment/web }

expect:
  - { measure: request-success, comparator: at-least, value: 100% }
  - { metric: kube_deployment_status_replicas_available, comparator: equal, value: 3, end: 6m }
  - { metric: kube_deployment_status_replicas_updated, comparator: equal, value: 1, end: 6m }
  - { alert: PodCannotStart, start: 3m, end: 4m30s }
  - { alert: RolloutStuck, start: 5m, end: 7m }
  - { metric: kube_deployment_status_replicas_updated, comparator: equal, value: 3 }
