name: outlier-ejection
teaches: "outlier detection takes a frozen instance out of load balancing"
description: >
  One of three backends freezes, and its caller ejects it. Without retries, a third of the requests
  would time out. After five consecutive timeouts, the caller stops using the instance, and tries it
  again after ever longer ejections.
duration: 4m

topology:
  nodes:
    - { role: service, service: web }
    - { role: service, service: api, count: 3 }
    - { role: client }

services:
  graph:
    - { name: web }
    - { name: api, work: 20ms }
  edges:
    - from: web
      to: api
      timeout: 200ms
      retry: { attempts: 0 }
      outlierDetection: { enabled: true, consecutiveErrors: 5, ejection: 30s }

workloads:
  - name: users
    target: services
    start: 2s
    open: { rate: 10/s, sessions: 20 }
    mix: { read: 1 }

timeline:
  - { at: 30s, for: 90s, fault: chaos node pause --nodes api-2 }

expect:
  - { measure: request-success, comparator: at-least, value: 97%, start: 30s, end: 2m }
  - { metric: envoy_cluster_membership_healthy, comparator: equal, value: 2, end: 60s }
  - { metric: envoy_cluster_upstream_rq_timeout, comparator: at-least, value: 10, end: 2m }
  - metric: histogram_quantile(0.99, rate(envoy_cluster_upstream_rq_time_bucket[1m]))
    comparator: at-most
    value: 25
    end: 2m
    comment: Envoy does not time requests that got no response
  - { metric: envoy_cluster_membership_healthy, comparator: equal, value: 3 }
