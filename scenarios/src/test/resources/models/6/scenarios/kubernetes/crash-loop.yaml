name: crash-loop
teaches: "a pod in a crash loop is ready between crashes; its restarts and last exit reason show the cause"
description: >
  A memory leak puts a pod into CrashLoopBackOff. The kernel kills the process, which restarts after
  a growing delay and leaks again. After the leak is fixed, deleting the pod resets its restart count.
duration: 8m

topology:
  nodes:
    - { role: service, service: web, count: 2 }
    - { role: client }

hosts:
  default: { memory: 2GiB }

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
  - { at: 30s, for: 6m, fault: chaos host memory-leak --process server --rate 50MiB/s --nodes web-0 }
  - { at: 7m, fault: chaos node restart --nodes web-0 }

expect:
  - { alert: PodOOMKilled }
  - { alert: PodCrashLooping }
  - { metric: 'kube_pod_container_status_restarts_total{pod="web-0"}', comparator: at-least, value: 3, end: 6m }
  - { metric: 'kube_pod_container_status_last_terminated_reason{reason="OOMKilled"}', comparator: equal, value: 1, end: 6m }
  - metric: max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[3m])
    comparator: equal
    value: 1
    end: 6m
  - metric: max_over_time(kube_pod_status_ready{pod="web-0", condition="true"}[3m])
    comparator: equal
    value: 1
    end: 6m
    comment: each restart resets the timer of a readiness alert
  - { metric: 'kube_pod_container_status_restarts_total{pod="web-0"}', comparator: equal, value: 0 }
