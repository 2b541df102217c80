name: plain-cluster
teaches: "five members, one kind of clients, and nothing goes wrong: where a search for faults begins"
description: >
  A plain cluster and a light load. Nothing goes wrong by itself; `./skew search` puts faults into it
  and looks which of them break what is expected here.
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
    comment: a new leader is there long before
