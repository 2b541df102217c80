name: plain-cluster
teaches: "a healthy five-member cluster is the starting point for a fault search"
description: >
  A healthy five-member etcd cluster under light load. Use it as a starting point for `skew search`,
  which injects faults to find those that violate the expectations.
duration: 150s

topology:
  nodes:
    - { role: etcd, count: 5 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 10/s, sessions: 10 }
    keys: { count: 50 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

expect:
  - measure: longest-outage
    comparator: at-most
    value: 30s
    comment: an election takes much less time
