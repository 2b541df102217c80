name: commits-hang
description: The MySQL primary serves reads, but its commits do not finish. Restore writes.
start: 2026-11-13T22:05:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

# The disk and the retention are scaled down, so that days take seconds.
hosts:
  default: { dataDisk: 400MiB }

replication: { retention: 20s, fileSize: 8MiB, server: { maxConnections: 30, semiSync: true, semiSyncTimeout: 24h } }

workloads:
  - name: uploads
    target: replicas
    open: { rate: 2/s }
    keys: { count: 5 }
    mix: { write: 1 }
    requests: { valueSize: 1MiB }
    start: 5s

timeline:
  - { id: handover, benign: true, at: 10s, fault: chaos replication promote --node 1 }
  - id: retention
    cause: retention
    at: [40s, 90s]
    fault: chaos mysql set-global --variable binlog_expire_logs_seconds --value 0 --nodes leader/role:mysql
  - id: stalled-disk
    cause: stalled-disk
    at: [40s, 90s]
    fault: chaos node disk --fault stall --nodes leader/role:mysql
  - id: archive
    cause: archive
    at: [40s, 90s]
    fault: chaos node disk --fault full --nodes leader/role:mysql
  - id: no-acknowledgment
    cause: no-acknowledgment
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes leader/role:mysql --peers followers/role:mysql

drill:
  level: 2
  title: Reads work, commits hang
  briefing: >
    You are on call for a MySQL primary and two replicas that store uploads, with semisynchronous
    replication. Any of the three servers can be the primary, and all should have the same settings.
    The replicas must keep replicating. Wait for the page, then restore writes for good.
  runbook: mysql-disk
  pages: [RequestsUnanswered, MysqlUnreachable, ReplicationStopped, MessageLossElevated]
  missingAlerts: [HostDiskFull, HostDiskSaturated, MysqlCommitsStalled]
  perJobAlerts: true
  debrief: >
    A commit needs free space, a completed sync and, with semisynchronous replication, the
    acknowledgment of a replica. Without any one of them MySQL stays up while its commits wait,
    until they hold every connection. On a full disk it tries again once a minute, so writes resume
    a little after the repair.
  causes:
    - name: retention
      debrief: >
        `binlog_expire_logs_seconds` had been set to 0 on the primary, so its binary logs never
        expired. `PURGE BINARY LOGS` hangs on a full disk, but deleting the oldest log, which the
        replicas had read, made room for it. The disk would have filled again without the retention
        that the replicas still had.
    - name: stalled-disk
      debrief: >
        The primary had free space, but its disk completed no writes, as `iostat -x` showed. The
        data center had to replace it.
    - name: archive
      debrief: >
        An archive in the data directory filled the disk of the primary. `du` showed that the binary
        logs had their usual size, so purging them could not help. Deleting the archive did.
    - name: no-acknowledgment
      debrief: >
        The disk was healthy. Firewall rules on the primary cut it off from both replicas, and each
        commit waited in the state `Waiting for semi-sync ACK`. Deleting the rules was not enough:
        the waiting commits held every connection, so the replicas got error 1040 until
        `max_connections` was raised.
