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
  byNode:
    mysql-0: { dataDisk: 300MiB }

replication: { retention: 20s, fileSize: 8MiB, server: { maxConnections: 30 } }

workloads:
  - name: uploads
    target: replicas
    open: { rate: 2/s }
    keys: { count: 5 }
    mix: { write: 1 }
    requests: { valueSize: 1MiB }
    start: 5s

timeline:
  - id: retention
    cause: retention
    at: [40s, 90s]
    fault: chaos mysql set-global --variable binlog_expire_logs_seconds --value 0 --nodes mysql-0
  - { id: switchover, cause: archive, benign: true, at: 10s, fault: chaos replication promote --node mysql-1 }
  - id: archive
    cause: archive
    at: [40s, 90s]
    fault: chaos node disk --fault full --nodes mysql-1

drill:
  level: 2
  title: Reads work, commits hang
  briefing: >
    You are on call for a MySQL primary and two replicas that store uploads. All three should have
    the same MySQL settings. The replicas must keep replicating. Wait for the page, then restore
    writes for good.
  runbook: mysql-disk
  pages: [HostDiskFull, MysqlCommitsStalled, RequestsUnanswered, MysqlUnreachable]
  debrief: >
    On a full disk MySQL stays up and its commits wait. It tries again once a minute, so writes
    resume a little after the repair. Never delete binary logs with `rm`: the server keeps an index
    of them, and the replicas may still need them.
  causes:
    - name: retention
      debrief: >
        `binlog_expire_logs_seconds` had been set to 0 on the primary, so its binary logs never
        expired. `PURGE BINARY LOGS` freed the space, but the disk would have filled again without
        the retention that the replicas still had.
    - name: archive
      debrief: >
        A backup archive in the data directory filled the disk of the primary. `du` showed that the
        binary logs were small, so purging them could not help. Deleting the archive did.
