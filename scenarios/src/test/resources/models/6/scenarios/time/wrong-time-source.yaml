name: wrong-time-source
teaches: "when the only time source is wrong, it moves every clock, and each node reports that it is synchronized"
description: >
  The only NTP server is 30 seconds ahead. chronyd slews every clock to its time, so the nodes agree
  with each other and with their source. Operators replace the server and restart the daemons, which
  lets them step the clocks back.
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
    ntp: { daemon: chrony, maxPoll: 64s, servers: [{ name: ntp-a }] }

timeline:
  - { at: 4m, fault: chaos time source --name ntp-a --state wrong --error +30s }
  - at: 20m
    fault: >
      chaos time add-source --name ntp-b && chaos time remove-source --name ntp-a &&
      chaos time restart --nodes all

expect:
  - alert: ClockSkewHigh
  - metric: min((node_time_seconds - timestamp(node_time_seconds)) * node_timex_sync_status)
    comparator: at-least
    value: 29.9
    start: 18m
    end: 20m
    continuous: true
    comment: every clock is wrong and synchronized
  - metric: max(abs(node_time_seconds - timestamp(node_time_seconds)))
    comparator: at-most
    value: 0.005
    start: 21m
    continuous: true
    comment: the clocks are correct again
