name: stuck-locks
description: Leases stop expiring, so clients cannot acquire locks.
duration: 3m
topology:
  nodes:
    - { role: lock }
    - { role: client }
locks: { lease: 2s }
workloads:
  - { name: jobs, target: locks, open: { rate: 2/s }, keys: { count: 20 }, mix: { write: 1 } }
timeline:
  - { at: 1m, for: 1m, fault: chaos lock stall-expiry --nodes lock-0 }
expect:
  - { measure: write-availability, comparator: more-than, value: 60%, end: 1m }
  - { measure: write-availability, comparator: less-than, value: 20%, start: 90s, end: 2m }
  - { metric: lock_leases, comparator: at-least, value: 15, start: 90s, end: 2m }
  - { measure: recovery-time, comparator: at-most, value: 10s }
  - { measure: overdue-leases, comparator: at-least, value: 15, end: 119s }
  - { event: lease-expired, comparator: equal, value: 0, start: 61s, end: 119s }
