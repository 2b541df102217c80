name: primary-down
description: The MySQL primary does not answer. Restore writes and redundancy.
start: 2026-11-19T02:10:00Z
duration: 3m

topology:
  nodes:
    - { role: mysql, count: 3, version: 8.0.36 }
    - { role: mysql, version: 8.0.36, spare: true }
    - { role: client }

hosts:
  escalation: { beyondRepair: [machine] }

workloads:
  - name: orders
    target: replicas
    open: { rate: 2/s, sessions: 20 }
    keys: { count: 20 }
    mix: { write: 1 }
    start: 5s

timeline:
  - { id: switchover, benign: true, at: 10s, fault: chaos replication promote --node 1 }
  - id: backup
    cause: machine
    benign: true
    at: 50s
    for: 30s
    fault: chaos replication stop --thread io --nodes 1
  - id: machine
    cause: machine
    at: [55s, 70s]
    fault: chaos node crash --nodes leader/role:mysql
  - id: process
    cause: process
    at: [40s, 90s]
    fault: chaos node crash --kind kill --nodes leader/role:mysql
  - id: firewall
    cause: firewall
    at: [40s, 90s]
    fault: chaos network partition --cause firewall --nodes leader/role:mysql --clients
  - id: switch
    cause: switch
    at: [40s, 90s]
    fault: chaos network partition --cause switch --nodes leader/role:mysql --clients
  - id: qdisc
    cause: qdisc
    at: [40s, 90s]
    fault: chaos network partition --cause qdisc --nodes leader/role:mysql --clients
  - id: frozen
    cause: frozen
    at: [40s, 90s]
    fault: chaos node pause --nodes leader/role:mysql

drill:
  level: 3
  title: The primary does not answer
  briefing: >
    You are on call for three MySQL servers with asynchronous replication and no automatic failover.
    Any of them can be the primary, and the application's proxy sends writes to the one that is not
    read-only. The host mysql-3 is a spare on which MySQL is installed but not started. The data
    center has no replacement parts tonight. Wait for the page, then restore writes and return to
    one primary with two replicas, without losing a transaction that a surviving server has. The
    user `repl` may replicate and clone, with the password `secret`.
  runbook: mysql-failover
  pages: [ReplicationStopped, MysqlUnreachable, RequestsUnanswered]
  missingAlerts: [NodeNotReady, PodNotReady]
  perJobAlerts: true
  debrief: >
    The replicas page, but their source is the problem. Check the host before you fail over. With
    asynchronous replication, a failover gives up the transactions that no replica has received,
    while a restart of the process keeps them all. Promote with `SET PERSIST`, or the next restart
    makes the new primary read-only again. A clone of a primary needs the replication user, and the
    old primary's heartbeat row must be deleted.
  causes:
    - name: machine
      debrief: >
        The primary's machine died while the receiver of one replica was paused for a backup. That
        replica lacked the last transactions, as `gtid_executed` showed, so the other one had to be
        promoted. A clone onto the spare restored the second replica.
    - name: process
      debrief: >
        The MySQL process of the primary was killed, and its host stayed up. `systemctl start`
        brought it back with all its transactions, and the replicas reconnected. No failover was
        needed.
    - name: firewall
      debrief: >
        The primary was running, but firewall rules on its host cut it off from the replicas and the
        application. Deleting them was faster than a failover, and lost nothing.
    - name: switch
      debrief: >
        The primary was running and its host was clean, but a switch cut it off from the replicas
        and the application. The network team repaired it. A failover would first have had to fence
        the old primary, which was still writable.
    - name: qdisc
      debrief: >
        The primary was running, but a qdisc on its host dropped its packets to the replicas and the
        application. `tc qdisc show` listed it, and deleting it lost nothing.
    - name: frozen
      debrief: >
        The MySQL process of the primary was stopped by a signal. Its unit was active, but `ps`
        showed the state T. `kill -CONT` resumed it with all its transactions.
