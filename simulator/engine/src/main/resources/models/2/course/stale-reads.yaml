name: stale-reads
description: Users read old data from a MySQL replica. Make it catch up.
start: 2026-11-10T13:00:00Z
duration: 3m

topology:
  regions: [zone-a, zone-b]
  nodes:
    - { role: mysql, count: 3, regions: [zone-a, zone-b, zone-b], version: 8.0.36 }
    - { role: client }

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

drill:
  level: 1
  title: Users do not see their changes
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application reads from
    both replicas, so both must be current. The data center team looks after the hardware. Wait for
    the page, then bring the lag back to zero.
  runbook: replica-lag
  pages: [MysqlReplicaLag, ConsistencyLagHigh, MysqlCommitsStalled]
  debrief: >
    Both replication threads were running and no request failed, so only the lag showed the problem.
    The replica received the transactions but did not apply them. `SHOW REPLICA STATUS` says what
    the applier is waiting for.
  causes:
    - name: delay
      debrief: >
        `SOURCE_DELAY` was set to one hour on a replica that serves reads. `SQL_Delay` showed it.
        The setting survives a restart; `CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0` removed it.
    - name: disk
      debrief: >
        The replica's disk stopped completing writes, so the applier could not commit. `iostat -x`
        showed it, and the data center had to replace the disk.
