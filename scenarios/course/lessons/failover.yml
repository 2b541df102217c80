lesson: failover
title: Replication lag and failover
summary: Let a replica fall behind, lose the primary, and choose which replica takes over.
system: one-primary.yaml
drill: stale-reads

steps:
  - title: Predict
    view: cluster
    text: |
      This MySQL database needs no quorum. Its primary, mysql-0, confirms each write alone, and two
      replicas copy it afterwards. The time by which a replica is behind is its lag.
    ask: A replica falls 30 seconds behind. What do users notice?
    choices:
      - { wrong: Their writes take 30 seconds., why: The primary does not wait for its replicas. }
      - { right: A read from that replica lacks their latest changes., why: 'No request fails, so only a metric for lag can warn you.' }
      - { wrong: Reads from that replica fail., why: 'It answers as quickly as ever, from the data that it has.' }

  - title: Slow down a replica
    view: cluster
    text: |
      Delay mysql-1, and `wait` while its lag grows:

      ```sh
      chaos throttle replication --latency 30s --replicas mysql-1
      ```
    run: chaos throttle replication --latency 30s --replicas mysql-1
    explain: The replica applies each write 30 seconds late. A slow disk or a long transaction also causes lag.
    done:
      did: chaos throttle replication
      promql: min_over_time(mysql_slave_status_seconds_behind_master{instance=~"mysql-1.*"}[30s]) > 25

  - title: Find it on the dashboard
    dashboard: truth
    text: |
      ```sh
      dashboard truth-health
      ```

      To ask a replica itself, use `mysql -h mysql-1 -e 'SHOW REPLICA STATUS\G'`.
    run: dashboard truth-health
    explain: Each panel has its target in parentheses, and marks a value that misses it with `warn` or `page`.
    ask: What does the Truth Health Monitor show?
    choices:
      - { wrong: Writes are failing., why: 'No panel says so. The primary does not wait for its replicas, so it still accepts writes.' }
      - { wrong: A replica has stopped., why: 'It counts no stopped replicas. They still copy the writes of the primary, only late.' }
      - { right: A replica is far behind., why: 'P99 Consistency Lag is near 30 seconds, and its target is 5.' }

  - title: Lose the primary
    view: cluster
    text: |
      Cut the power of the primary, and ask each replica how many transactions it has applied:

      ```sh
      chaos node crash --nodes mysql-0
      mysql -h mysql-1 -Nse 'SELECT @@hostname, @@gtid_executed'
      mysql -h mysql-2 -Nse 'SELECT @@hostname, @@gtid_executed'
      ```
    run: |
      chaos node crash --nodes mysql-0
      mysql -h mysql-1 -Nse 'SELECT @@hostname, @@gtid_executed'
      mysql -h mysql-2 -Nse 'SELECT @@hostname, @@gtid_executed'
    explain: Transactions are numbered. `1-300` means that a replica has applied the first 300.
    done: { did: chaos node crash --nodes mysql-0 }
    ask: Nobody holds an election here, so you choose. Which replica should take over?
    answer: mysql-2
    then: It is furthest ahead. Promoting mysql-1 before it has caught up would discard writes that users were told had succeeded.

  - title: Fail over
    view: cluster
    text: |
      A failover makes a replica the primary. It is safe only if the old primary can no longer take
      writes, as here. Promote mysql-2, and `wait`:

      ```sh
      mysql -h mysql-2 -e 'STOP REPLICA; RESET REPLICA ALL; SET PERSIST super_read_only = OFF, read_only = OFF'
      ```
    run: mysql -h mysql-2 -e 'STOP REPLICA; RESET REPLICA ALL; SET PERSIST super_read_only = OFF, read_only = OFF'
    explain: The three statements stop the copying, forget the old primary, and allow writes.
    done:
      did: chaos replication
      promql: mysql_global_variables_read_only{instance=~"mysql-2.*"} == 0 and on () count(mysql_global_variables_read_only == 0) == 1
    ask: Writes work again. What must happen before mysql-0 serves anyone again?
    choices:
      - { right: 'It must become a read-only replica of mysql-2.', why: 'Two primaries would store different data, which is called split brain. mysql-1 must follow the new primary too.' }
      - { wrong: Nothing; it notices the new primary., why: A member of etcd would. This server knows nothing of your failover. }
      - { wrong: It must become the primary again., why: It lacks every write since the failover. }
