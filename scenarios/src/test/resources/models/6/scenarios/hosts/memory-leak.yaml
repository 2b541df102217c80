name: memory-leak
teaches: a restart clears a memory leak but not its cause
description: >
  A server leaks memory until the OOM killer ends it, again and again. Its unit restarts it each time,
  so it is up in most scrapes. The kill counter and the restart counter show the loop.
duration: 10m

topology:
  nodes:
    - { role: etcd, count: 3 }
    - { role: client }

workloads:
  - { name: config, target: consensus, open: { rate: 2/s }, mix: { write: 1 } }

timeline:
  - { id: leak, at: 30s, fault: chaos host memory-leak --process server --rate 100MiB/s --nodes etcd-2 }

expect:
  - { event: oom-killed, comparator: equal, value: 3 }
  - { alert: HostOomKill }
  - { metric: 'avg_over_time(up{instance="etcd-2:2379"}[9m])', comparator: at-least, value: 0.8, start: 9m }
