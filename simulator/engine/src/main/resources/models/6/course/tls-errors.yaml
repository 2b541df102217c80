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
  - id: clock-ahead
    cause: clock-ahead
    at: [40s, 90s]
    fault: chaos time jump --by +400d --nodes 1/role:etcd && chaos unit restart --nodes 1/role:etcd
  - id: time-server
    cause: time-server
    at: [40s, 90s]
    fault: >
      chaos time ntp --state wrong --error -400d --nodes 1/role:etcd &&
      chaos time ntp --state sync --nodes 1/role:etcd &&
      chaos unit restart --nodes 1/role:etcd
  - id: old-image
    cause: old-image
    at: [40s, 90s]
    fault: >
      chaos time ntp --state off --nodes 1/role:etcd &&
      chaos time jump --by -400d --nodes 1/role:etcd &&
      chaos unit restart --nodes 1/role:etcd
  - id: all-clocks
    cause: all-clocks
    at: [40s, 90s]
    fault: chaos time jump --by +400d --nodes role:etcd && chaos unit restart --nodes role:etcd

drill:
  level: 2
  title: TLS handshakes fail
  briefing: >
    You are on call for a three-member etcd cluster that was set up with kubeadm. Clients and peers
    connect with mutual TLS, and the hosts run ntpd. Nobody has written alerts for certificates or
    clocks yet. Wait for the page, find every member that is affected, and restore its connections.
  runbook: certificates
  pages: [MemberWithoutLeader, WriteQuorumFailures, RequestsUnanswered]
  missingAlerts:
    - EtcdCertificateExpired
    - EtcdCertificateExpiring
    - ClockSkewHigh
    - ClockNotSynchronised
  perJobAlerts: true
  debrief: >
    Each side of a handshake checks the other's certificate against its own clock, so compare the
    dates and the clocks of all members before you renew anything. etcd reads its certificate for
    each new connection, so a renewal needs no restart.
  causes:
    - name: one-member
      debrief: >
        One member had been left out of the last renewal, and its certificate expired. Its peers and
        clients refused it, while the other two kept the quorum.
    - name: all-members
      debrief: >
        The certificates of all members expired at the same time, which stopped the cluster. It
        elected a leader as soon as two members had new certificates.
    - name: clock-ahead
      debrief: >
        The certificates were valid, but one member's clock had jumped more than a year ahead. After
        a restart it rejected those of its peers as expired. Renewing them could not help;
        correcting the clock did.
    - name: time-server
      debrief: >
        The time server of one member was a year behind, so every certificate looked not yet valid
        to it. A step returned to the same wrong time until the network team had repaired the
        server.
    - name: old-image
      debrief: >
        One host came back with its time daemon stopped and its clock a year behind, so every
        certificate looked not yet valid to it. Starting ntpd stepped the clock.
    - name: all-clocks
      debrief: >
        The certificates were valid, but a faulty configuration run had set every clock more than a
        year ahead and restarted the members. They all rejected each other's certificates as
        expired. Correcting the clocks restored the cluster.
