name: falseticker
teaches: "two correct time sources outvote a wrong one, under ntpd and chrony"
description: >
  One of three NTP servers is 30 seconds ahead. Both daemons mark it as a falseticker, and every
  clock stays correct. Only chrony exports the state of its sources, so the alert names no ntpd node.
start: 2026-11-01T09:00:00Z
duration: 16m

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
      servers: [{ name: ntp-a }, { name: ntp-b }, { name: ntp-c }]
  byNode:
    mysql-2: { ntp: { daemon: ntpd } }

timeline:
  - { at: 4m, fault: chaos time source --name ntp-a --state wrong --error +30s }

expect:
  - alert: TimeSourceFalseticker
  - metric: max(abs(node_time_seconds - timestamp(node_time_seconds)))
    comparator: at-most
    value: 0.005
    start: 1m
    continuous: true
    comment: no clock follows the wrong server
