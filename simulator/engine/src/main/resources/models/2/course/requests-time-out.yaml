name: requests-time-out
description: Clients time out while etcd looks healthy. Find out why.
start: 2026-11-14T13:05:00Z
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
  - id: descriptors
    cause: descriptors
    at: [40s, 90s]
    fault: chaos host fd-leak --rate 500000/s --nodes 1/role:etcd
  - id: conntrack
    cause: conntrack
    at: [40s, 90s]
    fault: chaos host connection-flood --rate 100000/s --nodes 1/role:etcd

drill:
  level: 2
  title: Timeouts from a healthy cluster
  briefing: >
    You are on call for a three-member etcd cluster. Clients spread their requests over all members.
    Each host also runs agents that you may stop. Wait for the page, then get every request answered
    again.
  runbook: unanswered-requests
  pages: [RequestsUnanswered, MemberWithoutLeader, MessageLossElevated]
  debrief: >
    A server does not count the requests that never reach it, so its own error rate stays at zero.
    When clients see failures that the server does not, check the limits of its host.
  causes:
    - name: descriptors
      debrief: >
        A log shipper used up the file descriptors of one host, so etcd could not accept
        connections. `node_filefd_allocated` was at its maximum. Stopping the shipper released them.
    - name: conntrack
      debrief: >
        A prober filled the connection tracking table of one host, and the kernel dropped new
        connections. `dmesg` said so. After the prober was stopped, its entries took up to two
        minutes to expire.
