name: fidelity-default-machines
teaches: "on default machines, put latency has the median and the tail of a real etcd cluster"
description: >
  etcd put latency on default machines. Reproduces a recorded experiment without tuning any node:
  sequential puts through the leader of three members on one network. The median is within 10% of the
  recording, and the 99th percentile within 20%.
duration: 8s

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.4.23 }
    - { role: client }

# The recorded links. The client link includes HTTP and the JSON gateway.
links:
  default: { latency: { mean: 40us, jitter: 20us, distribution: lognormal }, fifo: true }
  clients: { latency: 300us, fifo: true }

workloads:
  - name: put
    target: consensus
    route: leader
    closed: { sessions: 1 }
    mix: { write: 1 }
    start: 5s
    stop: 7s

expect:
  - { measure: write-p50, comparator: at-least, value: 1152us, comment: recorded 1.28 ms }
  - { measure: write-p50, comparator: at-most, value: 1408us }
  - { measure: write-p99, comparator: at-least, value: 1987us, comment: recorded 2.48 ms }
  - { measure: write-p99, comparator: at-most, value: 2980us }
