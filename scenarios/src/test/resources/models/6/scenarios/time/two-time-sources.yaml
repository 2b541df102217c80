name: two-time-sources
teaches: "two time sources that disagree have no majority; a third one breaks the tie"
description: >
  One of two NTP servers is 30 seconds ahead. chronyd cannot tell which, and stops correcting the
  clocks. Operators add a third server, which restores a majority.
start: 2026-11-01T09:00:00Z
duration: 22m

topology:
  nodes:
    - { role: mysql, count: 3 }
    - { role: client }

workloads:
  - { name: orders, target: replicas, open: { rate: 1/s }, mix: { write: 1 } }

clocks:
  default:
    ntp:
      daemon: chrony
      maxPoll: 64s
      servers: [{ name: ntp-a }, { name: ntp-b }]

timeline:
  - { at: 4m, fault: chaos time source --name ntp-a --state wrong --error +30s }
  - { at: 19m, fault: chaos time add-source --name ntp-c }

expect:
  - alert: ClockNotSynchronised
  - metric: min(node_timex_sync_status)
    comparator: equal
    value: 1
    start: 21m
    continuous: true
    comment: the third server restores synchronization
