name: memory-alert
description: An etcd host runs out of memory. Stop the leak.
start: 2026-11-08T16:20:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

hosts:
  default: { maxFiles: 4194304, maxServerFiles: 1048576, maxConnections: 1048576 }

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
  - id: watchers
    cause: watchers
    at: [40s, 90s]
    fault: chaos etcd watchers --count 463000 --nodes 1/role:etcd
  - id: two-agents
    cause: two-agents
    at: [40s, 90s]
    fault: chaos host memory-leak --rate 2GiB/s --limit 15830MiB --nodes 2/role:etcd

drill:
  level: 2
  title: A host is out of memory
  briefing: >
    You are on call for a three-member etcd cluster. Its hosts also run agents, and you may stop an
    agent or scale down a client other than api-server. The application team builds and releases the
    etcd package. Wait for the page, then free the memory and make sure that it stays free.
  runbook: low-memory
  pages: [HostMemoryLow, RequestsUnanswered]
  perJobAlerts: true
  debrief: >
    A host without available memory stalls on page faults well before the OOM killer acts. Find the
    process first: restarting the server does nothing about a leak in another process.
  causes:
    - name: agent
      debrief: >
        An agent leaked memory. It was at the top of `ps aux --sort=-%mem`, and stopping it freed
        the memory.
    - name: server
      debrief: >
        etcd itself leaked memory. A restart frees it, but the leak starts again at once. The
        lasting repair is a fixed build from the application team.
    - name: watchers
      debrief: >
        etcd was the largest process, but it had no leak: a client had opened hundreds of thousands
        of watches on it, as `etcd_debugging_mvcc_watcher_total` showed. Scaling that client's
        deployment down freed the memory.
    - name: two-agents
      debrief: >
        Agents leaked memory on two hosts. Each was at the top of `ps aux --sort=-%mem` on its host.
        A second stalled member would have cost the quorum, so check every host.
