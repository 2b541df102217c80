name: node-loss-overload
teaches: "pods that fit by their requests can still overload the nodes that remain"
description: >
  Three nodes with two CPUs each are 75% busy. One loses power. Its pods get traffic for another
  minute and are replaced after five more, but the two other nodes cannot do the work of three.
  Requests queue and time out. No pod moves back when the node returns; only new pods use it.
duration: 14m

topology:
  nodes:
    - { role: kubernetes, count: 3 }
    - { role: service, service: ingress }
    - { role: client }

hosts:
  default: { cores: 2 }

services:
  graph:
    - { name: ingress, ingress: { host: shop.example.com, routes: [{ path: /, to: web }] } }
    - { name: web, work: 150ms, concurrency: 20, queue: 20 }
  edges:
    - { from: ingress, to: web, timeout: 3s }

kubernetes:
  objects:
    - kind: Deployment
      metadata: { name: web }
      spec:
        replicas: 6
        template: { spec: { containers: [{ resources: { requests: { cpu: 500m } } }] } }

workloads:
  - { name: users, target: services, start: 5s, open: { rate: 30/s }, requests: { timeout: 10s } }

timeline:
  - { at: 1m, fault: chaos node crash --nodes kubernetes-0 --duration 9m }
  - { at: 11m, fault: chaos kube scale --object deployment/web --replicas 9 }

expect:
  - { measure: request-success, comparator: at-least, value: 100%, end: 1m }
  - { measure: request-success, comparator: at-most, value: 85%, start: 3m, end: 6m, comment: all endpoints are alive }
  - { measure: request-success, comparator: at-most, value: 85%, start: 8m, end: 11m, comment: six pods are ready again }
  - { measure: request-success, comparator: at-least, value: 99%, start: 13m }
