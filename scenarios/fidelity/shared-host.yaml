name: fidelity-shared-host
teaches: "five etcd members that share two cores and one disk answer a put in about 2 ms"
description: >
  etcd put latency on a shared host. Reproduces a recorded experiment with the lab profile. Five
  members queue for the same cores and the same disk, so a put takes half as long again as with three.
  The speed of the host varies by about 10% between seeds.
duration: 8s

topology:
  nodes:
    - { role: etcd, count: 5, version: 3.4.23 }
    - { role: client }

nodes:
  profile: lab
  sharedHost: { loadAverage: 0.49 }

# Virtual Ethernet pairs. The profile includes HTTP and the JSON gateway.
links:
  congestionControl: bbr
  default: { latency: { mean: 40us, jitter: 20us, distribution: lognormal }, fifo: true }
  clients: { latency: 25us }

workloads:
  - name: put
    target: consensus
    route: leader
    closed: { sessions: 1 }
    mix: { write: 1 }
    start: 5s
    stop: 7s

expect:
  - { measure: write-p50, comparator: at-least, value: 1.3ms, comment: recorded 2.04 ms }
  - { measure: write-p50, comparator: at-most, value: 2.8ms }
