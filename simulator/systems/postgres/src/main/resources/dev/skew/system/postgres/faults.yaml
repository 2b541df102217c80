# The faults of PostgreSQL; `at` refers to plan.yaml. FaultCatalog describes the format.
# The application writes little, so a fault whose effect grows with writes brings its own.
- name: postgres-standby-down
  on: postgres
  at: postgres
  mapped: true
  description: Patroni, PostgreSQL and PgBouncer are down on one standby
  command: chaos node crash --kind kill --nodes ${second}
  settles: true
  aims:
    - { metric: (pg|pgbouncer)_up|pg_exporter_last_scrape_error }
    - { metric: up|scrape_.*, job: patroni }
    - { metric: patroni_(postgres_running|postgres_streaming|replica)|pg_replication_is_replica|pg_stat_replication_.* }
    - { metric: (patroni|pg)_.*, when: absent }
- name: postgres-host-down
  on: postgres
  at: postgres
  description: a standby's host is down, and its exporters with it
  command: chaos node crash --nodes ${second}
  settles: true
  blindSpotOf: postgres-standby-down
  aims: [{ metric: up|scrape_.* }]
- name: postgres-restart-loop
  on: postgres
  at: postgres
  description: PostgreSQL is killed every 2m on one standby, and Patroni starts it again
  command: chaos postgres kill-postmaster --nodes ${second}
  settles: true
  every: 2m
  aims: [{ metric: pg_postmaster_start_time_seconds|patroni_postmaster_start_time|patroni_postgres_running }]
- name: postgres-start-failing
  on: postgres
  at: postgres
  description: the disk of one standby is full, and Patroni cannot start PostgreSQL
  command: chaos node disk --fault full --nodes ${second}
  aims: [{ metric: patroni_postgres_running }]
- name: postgres-failover
  on: postgres
  at: postgres
  mapped: true
  needs: second
  description: the primary's host is down
  command: chaos node crash --nodes ${first}
  settles: true
  hurtsUsers: true
  aims:
    - { metric: pg_replication_is_replica|pg_settings_in_hot_standby|patroni_(primary|master|replica), when: changes }
    - { metric: patroni_postgres_timeline|pg_stat_wal_receiver_received_tli }
- name: postgres-failover-paused
  on: postgres
  at: postgres
  description: the primary's host is down while automatic failover is paused
  command: >-
    chaos patroni edit-config --set pause=true && sleep 20
    && chaos node crash --nodes ${first} --duration ${duration}
    && sleep ${duration} && chaos patroni edit-config --set pause=
  once: true
  hurtsUsers: true
  aims: [{ metric: patroni_(is_paused|cluster_unlocked) }]
- name: postgres-all-down
  on: postgres
  at: postgres
  mapped: true
  description: PostgreSQL is down on all hosts
  command: chaos node crash --kind kill --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims:
    - { metric: (pg|pgbouncer)_up }
    - { metric: (patroni|pg|pgbouncer)_.*, when: absent }
  incident:
    added: true
    on: postgres
    story: Patroni and PostgreSQL were killed on ${nodes}. The machines and their data were intact.
    check: promql 'up == 0'
    repair: for node in ${hosts}; do ssh $node sudo systemctl start --no-block ${unit}; done
- name: postgres-all-frozen
  on: postgres
  mapped: true
  description: PostgreSQL accepts connections, but does not answer
  command: chaos node pause --nodes ${nodes}
  settles: true
  hurtsUsers: true
  aims: []
- name: postgres-read-only
  on: postgres
  at: postgres
  description: etcd loses its quorum, and Patroni demotes the primary
  command: chaos node crash --nodes ${etcd_majority}
  settles: true
  hurtsUsers: true
  always: true
  aims:
    - { metric: patroni_(primary|master|replica)|pg_replication_is_replica }
    - { metric: pg_settings_(in_hot_standby|transaction_read_only) }
- name: postgres-etcd-unreachable
  on: postgres
  at: postgres
  description: Patroni on one standby cannot reach etcd
  command: chaos network partition --nodes ${second} --peers role:etcd
  aims: [{ metric: patroni_dcs_last_seen, growsPerSecond: 1 }]
- name: postgres-failsafe
  on: postgres
  at: postgres
  description: etcd loses its quorum, and failsafe mode keeps the primary
  command: >-
    chaos patroni edit-config --set failsafe_mode=true && sleep 30
    && chaos node crash --nodes ${etcd_majority} --duration ${duration}
  once: true
  aims: [{ metric: patroni_failsafe_mode_is_active }]
- name: postgres-two-primaries
  on: postgres
  at: postgres
  needs: second
  risk: writes are lost
  description: Patroni is frozen on the primary, and a standby is promoted beside it
  command: chaos postgres freeze-patroni --nodes ${first}
  hurtsUsers: true
  always: true
  aims:
    - { metric: pg_replication_is_replica|pg_settings_in_hot_standby|patroni_(primary|master)|pg_stat_wal_receiver_.* }
    - { metric: up, job: patroni }

- name: postgres-standby-lag
  on: postgres
  at: postgres
  risk: a standby serves stale data
  description: replay on one standby waits for a query that does not end
  command: >-
    chaos postgres set --name max_standby_streaming_delay --value -1 --nodes ${second}
    && chaos postgres reload --nodes ${second}
    && chaos postgres slow-query --nodes ${second} --duration ${duration}
    && chaos postgres bulk-load --transactions 5/s --wal 5MiB --duration ${duration}
  once: true
  aims:
    - { metric: pg_replication_(lag|lag_seconds|last_replay_seconds)|patroni_xlog_replayed_timestamp, growsPerSecond: 1 }
    - { metric: pg_stat_replication_pg_wal_lsn_diff, growsPerSecond: 5e6 }
    - { metric: patroni_xlog_(replayed_)?location }
- name: postgres-recovery-conflicts
  on: postgres
  at: postgres
  description: replay on one standby cancels a report every 30s
  command: chaos postgres slow-query --nodes ${second}
  aims: [{ metric: pg_stat_database_conflicts(_confl_snapshot)? }]
- name: postgres-synchronous-standbys-lost
  on: postgres
  at: postgres
  description: in strict synchronous mode, all standbys are down and commits wait
  command: >-
    chaos patroni edit-config --set synchronous_mode=true,synchronous_mode_strict=true
    && chaos node crash --nodes ${others} --duration ${duration}
  once: true
  hurtsUsers: true
  aims:
    - { metric: pg_stat_activity_.*, selects: { wait_event: SyncRep }, rejects: { wait_event: "" } }
- name: postgres-standby-cut
  on: postgres
  at: postgres
  risk: a standby serves stale data
  description: one standby cannot reach the primary, and its slot retains 5 MiB of WAL per second
  command: >-
    chaos network partition --nodes ${second} --peers ${first}
    && chaos postgres bulk-load --transactions 5/s --wal 5MiB
  buildUp: 2m
  blindSpotOf: postgres-standby-lag
  aims:
    - { metric: pg_replication_(lag|last_replay_seconds)|patroni_xlog_replayed_timestamp, growsPerSecond: 1 }
    - { metric: pg_replication_slots_pg_wal_lsn_diff, rejects: { slot_name: cdc }, growsPerSecond: 5e6 }
    - { metric: pg_replication_slots?_(slot_is_)?active|patroni_(postgres_streaming|xlog_received_location) }
    - { metric: pg_stat_(replication|wal_receiver)_.*, when: absent }
- name: postgres-slot-abandoned
  on: postgres
  at: postgres
  risk: the disk of the primary fills up
  description: a logical slot has no consumer, and retains 5 MiB of WAL per second
  buildUp: 4m
  command: chaos postgres abandoned-slot && chaos postgres bulk-load --transactions 5/s --wal 5MiB
  aims:
    - { metric: pg_replication_slots?_(slot_is_)?active, selects: { slot_name: cdc } }
    - { metric: pg_replication_slots_pg_wal_lsn_diff, selects: { slot_name: cdc }, growsPerSecond: 5e6 }
    - { metric: pg_wal_size_bytes, growsPerSecond: 5e6 }
    - { metric: pg_wal_segments, growsPerSecond: 0.3 }
    - { metric: pg_replication_slots?_wal_status, selects: { wal_status: extended } }
- name: postgres-archive-failing
  on: postgres
  at: postgres
  risk: backups fall behind
  description: archive_command fails
  command: chaos postgres archive-failure
  aims:
    - { metric: pg_stat_archiver_(failed|archived)_count }
    - { metric: pg_stat_archiver_last_archive_age, growsPerSecond: 1 }

- name: postgres-connection-leak
  on: postgres
  at: postgres
  mapped: true
  risk: new connections are refused
  description: a client leaks connections until the primary has none left
  command: chaos postgres connection-leak --rate 2/s
  buildUp: 1m
  aims:
    - { metric: pg_stat_activity_count, selects: { state: idle, datname: app }, when: rises }
    - { metric: pg_stat_database_numbackends, when: rises }
- name: postgres-idle-transaction
  on: postgres
  at: postgres
  description: a session stays idle in a transaction
  command: chaos postgres idle-transaction
  aims:
    - { metric: pg_stat_activity_max_tx_duration, selects: { state: idle in transaction }, growsPerSecond: 1 }
    - { metric: pg_long_running_transactions_oldest_timestamp_seconds, growsPerSecond: 1 }
    - { metric: pg_stat_activity_count, selects: { state: idle in transaction }, rejects: { state: idle }, when: rises }
- name: postgres-vacuum-blocked
  on: postgres
  at: postgres
  description: an old snapshot keeps vacuum from removing 2,000 dead rows per second
  command: chaos postgres idle-transaction && chaos postgres bulk-load --transactions 2000/s --wal 1MiB
  aims:
    - { metric: pg_stat_user_tables_n_dead_tup, when: rises, growsPerSecond: 2000 }
    - { metric: pg_database_size_bytes, when: rises }
- name: postgres-lock-queue
  on: postgres
  at: postgres
  mapped: true
  description: all statements on the primary queue behind an ALTER TABLE that waits for a lock
  command: chaos postgres lock-queue
  settles: true
  hurtsUsers: true
  always: true
  buildUp: 1m
  aims:
    - { metric: pg_locks_count|pg_long_running_transactions, when: rises }
    - { metric: pg_stat_activity_count, selects: { state: active }, rejects: { state: idle }, when: rises }
    - { metric: pg_stat_activity_max_tx_duration, selects: { wait_event_type: Lock }, rejects: { wait_event_type: "" }, growsPerSecond: 1 }
    - { metric: pgbouncer_(pools_.*|used_.*|databases_current_connections) }
    - { metric: pgbouncer_stats_.*_seconds_total }
  incident:
    on: postgres-first
    story: An ALTER TABLE waited for a session that was idle in a transaction, and all statements queued behind it.
    check: psql -h ${nodes} -c "SELECT pid, usename, state, query FROM pg_stat_activity WHERE usename <> 'app'"
    repair: psql -h ${nodes} -c "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction' AND xact_start < now() - interval '20 seconds'"
- name: postgres-slow-query
  on: postgres
  at: postgres
  description: a report scans the table on the primary, and does not end
  command: chaos postgres slow-query
  aims:
    - { metric: pg_stat_activity_max_tx_duration, selects: { state: active }, growsPerSecond: 1 }
    - { metric: pg_stat_database_(blks_(hit|read)|tup_returned)|pg_stat_user_tables_seq_tup_read }
- name: postgres-bad-plan
  on: postgres
  at: postgres
  mapped: true
  description: each statement of the application scans the table for 2s
  command: chaos postgres bad-plan --takes 2s
  settles: true
  hurtsUsers: true
  aims:
    - { metric: pg_stat_user_tables_(seq_scan|idx_scan) }
    - { metric: pgbouncer_stats_.*(duration|transaction)_seconds_total }
  incident:
    on: postgres-first
    story: The statistics of a table were stale, so each statement of the application scanned all of it.
    check: psql -h ${nodes} -c 'SELECT relname, seq_scan, idx_scan FROM pg_stat_user_tables'
    repair: psql -h ${nodes} -c ANALYZE
- family: postgres-rollbacks
  on: postgres
  at: postgres
  description: ${share} of the writes violate a constraint
  command: chaos postgres failing-statements --share ${share}
  settles: true
  hurtsUsers: true
  sizes:
    - { name: postgres-some-rollbacks, share: 20% }
    - { name: postgres-all-rollbacks, share: 100% }
  aims: [{ metric: pg_stat_database_xact_rollback, when: rises }]
- name: postgres-deadlocks
  on: postgres
  at: postgres
  description: the sessions of a batch job deadlock 30 times per minute
  command: chaos postgres deadlocks --rate 0.5/s
  settles: true
  aims: [{ metric: pg_stat_database_deadlocks }]
- name: postgres-bulk-load
  on: postgres
  at: postgres
  description: a batch job commits 20,000 transactions and 10 MiB of WAL per second
  command: chaos postgres bulk-load --transactions 20000/s --wal 10MiB
  aims:
    - { metric: pg_stat_database_(xact_commit|tup_updated)|pg_stat_user_tables_n_tup_upd, when: rises }
    - { metric: pg_stat_bgwriter_.* }
    - { metric: pg_stat_replication_pg_current_wal_lsn_bytes|patroni_xlog_location, when: rises }
- name: postgres-traffic-stopped
  description: the application cannot reach any server
  command: chaos network partition --nodes client-0
  hurtsUsers: true
  aims:
    - { metric: pg_stat_database_(xact_commit|tup_.*)|pgbouncer_stats_.*(pooled|bytes)_total, when: falls }
- family: postgres-xid-age
  on: postgres
  at: postgres
  risk: PostgreSQL stops writes at the limit
  description: a forgotten prepared transaction is ${age} transactions old
  command: chaos postgres prepared-transaction --age ${age}
  sizes:
    - { name: postgres-xid-age-high, age: "1100000000" }
    - { name: postgres-xid-age-critical, age: "2100000000" }
  aims: [{ metric: pg_database_wraparound_age_datfrozenxid_seconds }]

- name: ${job}-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job ${job}
  settles: true
  variants: [{ job: postgres }, { job: patroni }, { job: pgbouncer }]
  aims: [{ job: "${job}", when: absent }]
# The servers are scaled down to the traffic, which is cheaper to simulate than traffic that fills real servers.
# A simulated server has one thread, so other work stands for its load on the remaining cores.
- name: postgres-saturated
  on: postgres-queried
  mapped: standard
  description: traffic doubles, and the database has room for only 40% more
  command: >-
    chaos workload --factor 2 && chaos node slow --factor ${0.7*headroom} --nodes ${nodes}
    && chaos host cpu-hog --threads ${otherCores} --nodes ${nodes}
  settles: true
  hurtsUsers: true
  buildUp: 1m
  aims: []
- name: postgres-second-failure
  on: postgres-replicated
  mapped: true
  needs: etcd_majority
  description: the primary's host is down, and a minute later that of its successor
  command: >-
    chaos node crash --nodes ${first} --duration ${duration} && sleep 1m
    && chaos node crash --nodes leader/role:postgres --duration ${afterFirstMinute}
  once: true
  settles: true
  hurtsUsers: true
  buildUp: 2m
  aims: []
