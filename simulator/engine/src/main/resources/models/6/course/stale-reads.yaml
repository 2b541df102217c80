name: stale-reads
description: Users read old data from a MySQL replica. Make it catch up.
start: 2026-11-10T13:00:00Z
duration: 3m

topology:
  regions: [zone-a, zone-b]
  nodes:
    - { role: mysql, count: 3, regions: [zone-a, zone-b, zone-b], version: 8.0.36 }
    - { role: client }

hosts:
  default: { disk: 10GiB }

workloads:
  - name: orders
    target: replicas
    open: { rate: 3/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 2 }
    start: 5s

timeline:
  - id: delay
    cause: delay
    at: [40s, 90s]
    fault: chaos throttle replication --latency 1h --replicas 1
  - id: disk
    cause: disk
    at: [40s, 90s]
    fault: chaos node disk --fault stall --nodes 1/region:zone-b
  - id: row-locks
    cause: row-locks
    at: [40s, 90s]
    fault: chaos mysql long-transaction --rows 80% --nodes 1/region:zone-b
  - id: busy-disk
    cause: busy-disk
    at: [40s, 90s]
    fault: chaos host io-hog --depth 1000 --nodes 1/region:zone-b
  - id: full-disk
    cause: full-disk
    at: [40s, 90s]
    fault: chaos host log-growth --rate 1GiB/s --nodes 1/region:zone-b

drill:
  level: 2
  title: Users do not see their changes
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application reads from
    both replicas, so both must be current. You may stop any job or agent, and the data center team
    looks after the hardware. Wait for the page, then bring the lag back to zero.
  runbook: replica-lag
  pages: [ConsistencyLagHigh, ReplicationStopped]
  missingAlerts:
    - MysqlRowLockWaits
    - MysqlCommitsStalled
    - HostDiskSaturated
    - HostDiskFull
    - MysqlReplicaLag
    - HostDiskFilling
  debrief: >
    Both replication threads were running and no request failed, so only the lag showed the problem.
    `SHOW REPLICA STATUS` says what the applier is waiting for: a delay, a lock or a commit.
  stakeholders:
    - from: Developer
      kind: wrong-lead
      text: Old data makes me think of a wrong clock on the primary. Could it be that?
  causes:
    - name: delay
      debrief: >
        `SOURCE_DELAY` was set to one hour on a replica that serves reads. `SQL_Delay` showed it.
        The setting survives a restart; `CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0` removed it.
    - name: disk
      debrief: >
        The replica's disk stopped completing writes, so the applier could not commit. `iostat -x`
        showed it, and the data center had to replace the disk.
    - name: row-locks
      debrief: >
        A batch job left a transaction open on a replica, and the applier waited for its rows.
        `sys.innodb_lock_waits` on that replica named the connection to kill.
    - name: busy-disk
      debrief: >
        A maintenance job saturated the replica's disk, so the applier committed more slowly than
        the primary. `ps` showed the job in state D, and the disk itself was healthy.
    - name: full-disk
      debrief: >
        An agent's log filled the root filesystem, so the replica could not write what it received.
        `df -h` and `du` led to the file, and `lsof` to its writer, which had to be stopped first.
        MySQL tries again once a minute.
