name: tls-errors
description: Connections to etcd fail in the TLS handshake. Restore them.
start: 2026-11-09T00:00:00Z
duration: 3m

topology:
  nodes:
    - { role: etcd, count: 3, version: 3.5.17 }
    - { role: client }

consensus: { certificateExpiry: 365d }

workloads:
  - name: config
    target: consensus
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { linearizable: 1, write: 1 }
    start: 5s

timeline:
  - id: one-member
    cause: one-member
    at: [40s, 90s]
    fault: chaos etcd expire-certificate --nodes 1/role:etcd
  - id: all-members
    cause: all-members
    at: [40s, 90s]
    fault: chaos etcd expire-certificate --nodes role:etcd

drill:
  level: 2
  title: TLS handshakes fail
  briefing: >
    You are on call for a three-member etcd cluster that was set up with kubeadm. Clients and peers
    connect with mutual TLS. Wait for the page, find every member that is affected, and restore its
    connections.
  runbook: certificates
  pages: [EtcdCertificateExpired, MemberWithoutLeader, RequestsUnanswered]
  debrief: >
    etcd reads its certificate for each new connection, so a renewal needs no restart. Check every
    member: certificates that were issued together expire together, and the first page names only
    those that were scraped first.
  causes:
    - name: one-member
      debrief: >
        One member had been left out of the last renewal, and its certificate expired. Its peers and
        clients refused it, while the other two kept the quorum.
    - name: all-members
      debrief: >
        The certificates of all members expired at the same time, which stopped the cluster. It
        elected a leader as soon as two members had new certificates.
