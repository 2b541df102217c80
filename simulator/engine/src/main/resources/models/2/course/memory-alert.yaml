name: memory-alert
description: An etcd host runs out of memory. Stop the leak.
start: 2026-11-08T16:20:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: agent
    cause: agent
    at: [40s, 90s]
    fault: chaos host memory-leak --rate 2GiB/s --limit 15830MiB --nodes 1/role:etcd
  - id: server
    cause: server
    at: [40s, 90s]
    fault: chaos host memory-leak --process server --rate 2GiB/s --limit 15830MiB --nodes 1/role:etcd

drill:
  level: 1
  title: A host is out of memory
  briefing: >
    You are on call for a three-member etcd cluster. Each host also runs agents that you may stop.
    The application team builds and releases the etcd package. Wait for the page, then free the
    memory and make sure that it stays free.
  runbook: low-memory
  pages: [HostMemoryLow]
  debrief: >
    A host without available memory stalls on page faults well before the OOM killer acts. Find the
    process first: restarting the server does nothing about a leak in another process.
  causes:
    - name: agent
      debrief: >
        A metrics agent leaked memory. It was at the top of `ps aux --sort=-%mem`, and stopping it
        freed the memory.
    - name: server
      debrief: >
        etcd itself leaked memory. A restart frees it, but the leak starts again at once. The
        lasting repair is a fixed build from the application team.
