name: replication-stopped
description: A MySQL replica no longer follows its primary. Restore it.
start: 2026-11-16T07:15:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: client }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { one: 1, write: 1 }
    start: 5s

timeline:
  - id: applier
    cause: applier
    at: [40s, 90s]
    fault: chaos replication stop --thread sql --nodes 1
  - id: purged
    cause: purged
    at: [40s, 90s]
    for: 30s
    fault: chaos replication stop --thread io --nodes 1
  - id: rotate
    cause: purged
    at: 35s
    every: 15s
    until: 2m
    fault: chaos mysql flush-binlogs --nodes mysql-0
  - id: purge
    cause: purged
    at: 37s
    every: 15s
    until: 2m
    fault: chaos mysql purge-binlogs --nodes mysql-0
  - id: errant-write
    cause: errant-write
    at: [40s, 90s]
    fault: chaos mysql errant-write --nodes 1
  - id: firewall
    cause: firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes follower/role:mysql --peers mysql-0
  - id: switch
    cause: switch
    at: [40s, 90s]
    fault: chaos network partition --cause switch --nodes follower/role:mysql --peers mysql-0
  - id: qdisc
    cause: qdisc
    at: [40s, 90s]
    fault: chaos network partition --cause qdisc --nodes follower/role:mysql --peers mysql-0
  - id: source-firewall
    cause: source-firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes mysql-0 --peers follower/role:mysql

drill:
  level: 2
  title: A replica has stopped replicating
  briefing: >
    You are on call for a MySQL primary, mysql-0, and its two replicas. The application reads from
    the replicas. Several maintenance jobs run at this hour. Wait for the page, then get both
    replicas up to date again. The user `repl` may replicate and clone, with the password `secret`.
  runbook: replication-stopped
  pages: [ReplicationStopped]
  perJobAlerts: true
  debrief: >
    A stopped replica keeps serving stale reads, and its `Seconds_Behind_Source` is NULL, so a lag
    alert misses it. Read `Last_IO_Error` and `Last_SQL_Error` before you choose a repair: a thread
    without an error only needs to be started.
  causes:
    - name: applier
      debrief: >
        A job stopped the applier thread and did not start it again. `Replica_SQL_Running` was `No`
        without an error. The relay log kept growing, and `START REPLICA` applied it.
    - name: purged
      debrief: >
        A job paused the receiver for 30 seconds while another purged the binary logs of the
        primary. The transactions that the replica needed were gone, which is error 1236. No restart
        brings them back. The replica needed a new copy of the data, with `CLONE INSTANCE`, or a
        source that still had them, such as the other replica. A copy of the primary has no
        replication user, so `CHANGE REPLICATION SOURCE TO` had to name it again.
    - name: errant-write
      debrief: >
        A row was deleted on the replica, and the applier stopped with error 1032 when the primary
        changed it. Skipping the transaction would have left the data different, so the replica
        needed a new copy.
    - name: firewall
      debrief: >
        Firewall rules on the replica cut it off from the primary. `Replica_IO_Running` was
        `Connecting`, while the other replica was current. The receiver reconnected at its next
        attempt after the rules were deleted.
    - name: switch
      debrief: >
        A switch dropped the traffic between one replica and the primary. `Replica_IO_Running` was
        `Connecting`, the hosts were clean, and `ping` lost every packet. Only the network team
        could repair it.
    - name: qdisc
      debrief: >
        A netem qdisc on the replica dropped its packets to the primary. `Replica_IO_Running` was
        `Connecting`, the firewalls were clean, and `tc qdisc show` listed the qdisc.
    - name: source-firewall
      debrief: >
        The replica's host was clean. Firewall rules on the primary dropped the traffic of that one
        replica, as `iptables -S` there showed. The receiver reconnected at its next attempt after
        they were deleted.
