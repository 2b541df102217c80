name: growing-log
teaches: deleting a log file frees no space while its writer has it open
description: >
  An unrotated log fills a disk, and etcd restarts in a loop. Deleting the file does not help, because
  the writer still has it open. Stopping the writer frees the space, and the unit starts etcd again.
duration: 11m

topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }

workloads:
  - { name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 } }

timeline:
  - { id: log, at: 30s, fault: chaos host log-growth --rate 400MiB/s --nodes etcd-1 }
  - { id: delete, at: 7m, fault: chaos host remove --path /var/log/audit-agent.log --nodes etcd-1 }
  - { id: stop, at: 9m, fault: chaos host stop --process audit-agent --nodes etcd-1 }

expect:
  - { metric: 'node_filesystem_avail_bytes{instance="etcd-1:9100"}', comparator: equal, value: 0, start: 5m, end: 9m }
  - { event: unit-failed, comparator: at-least, value: 4 }
  - { alert: HostDiskFilling, end: 5m }
  - { alert: HostDiskFull }
  - { alert: UnitCrashLooping }
  - { metric: 'min(up{job="etcd"})', comparator: equal, value: 1, start: 630s }
