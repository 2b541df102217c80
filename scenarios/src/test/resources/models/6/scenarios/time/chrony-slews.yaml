name: chrony-slews
teaches: "after startup, chrony slews a five-minute error for an hour unless it is told to step"
description: >
  One clock jumps five minutes ahead, and chronyd slews it instead of stepping. At five seconds per
  minute that would take an hour, so operators run chronyc makestep.
start: 2026-11-01T09:00:00Z
duration: 17m

topology:
  nodes:
    - { role: mysql, count: 3 }
    - { role: client }

workloads:
  - { name: orders, target: replicas, open: { rate: 1/s }, mix: { write: 1 } }

clocks:
  default:
    ntp: { daemon: chrony }

timeline:
  - { at: 5m, nodes: mysql-1, fault: date -s '+5 minutes' }
  - { at: 15m, fault: chaos time makestep --nodes mysql-1 }

expect:
  - alert: ClockSkewHigh
  - metric: max(node_time_seconds - timestamp(node_time_seconds))
    comparator: at-least
    value: 250
    start: 6m
    end: 15m
    continuous: true
    comment: the clock is not stepped
  - metric: max(abs(node_time_seconds - timestamp(node_time_seconds)))
    comparator: at-most
    value: 0.005
    start: 16m
    continuous: true
    comment: makestep removes the rest of the error
