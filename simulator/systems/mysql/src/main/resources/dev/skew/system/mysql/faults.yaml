# The faults of MySQL; `at` refers to plan.yaml. FaultCatalog describes the format.
- name: mysql-primary-down
  on: mysql
  at: mysql
  mapped: true
  description: mysqld is down on the primary
  command: chaos node crash --kind kill --nodes ${first}
  settles: true
  hurtsUsers: true
  incident:
    on: mysql-first
    story: mysqld was killed on the primary. Its machine and its data were intact, so no failover was needed.
    check: promql 'mysql_up == 0'
    composeCheck: docker compose ps -a ${containers}
    repair: ssh ${nodes} sudo systemctl start mysql
    composeRepair: docker compose start ${container}
- name: mysql-replica-down
  on: mysql
  at: mysql
  mapped: true
  description: mysqld is down on one replica
  command: chaos node crash --kind kill --nodes ${second}
  settles: true
- name: mysql-host-down
  on: mysql
  at: mysql
  description: a replica's host is down, and its exporter with it
  command: chaos node crash --nodes ${second}
  settles: true

- defines: chaos replication stop
  name: mysql-sql-stopped
  on: mysql
  at: mysql
  mapped: true
  risk: a replica serves stale data
  description: the SQL thread of one replica stops
  command: chaos replication stop --thread sql --nodes ${second}
  settles: true
  drill: [replica-lag]
  cause: [stopped-receiver, stopped-applier]
  classes:
    - label: stopped-receiver
      refines: replica-lag
      description: the receiver thread of a replica has stopped
      repair: >-
        start it again (mysql -h {node} -e 'START REPLICA'). If the primary has purged the logs that it needs, clone it, as
        runbook replication-stopped shows
    - label: stopped-applier
      refines: replica-lag
      description: the applier thread of a replica has stopped without an error
      repairAs: stopped-receiver
  phrases:
    - kind: fault
      topic: replication-stop
      scope: replica
      command: chaos replication stop --nodes {nodes}
      priority: 210
      rank: 110
      match:
        - replication ~ stop|stops|stopped|broke|breaks|broken|halt*|stall*|fails|failed
        - stop* replicating|replication
        - sql|io thread ~ stop*|died|dies|crash*
        - stop replica|slave

- name: mysql-partition
  on: mysql
  at: mysql
  risk: a replica serves stale data
  description: one replica cannot reach the primary
  command: chaos network partition --nodes ${second}
  settles: true
- name: mysql-replica-lag
  on: mysql
  at: mysql
  risk: a replica serves stale data
  description: one replica falls behind because fsync takes 5s
  command: chaos node disk --fault slow --latency 5s --nodes ${second}
- name: mysql-frozen
  on: mysql
  at: mysql
  description: mysqld is frozen on one replica
  command: chaos node pause --nodes ${second}
  settles: true
- name: mysql-primary-frozen
  on: mysql
  at: mysql
  mapped: true
  description: mysqld is frozen on the primary
  command: chaos node pause --nodes ${first}
  settles: true
  hurtsUsers: true
  incident:
    on: mysql-first
    story: mysqld was frozen on the primary. Its unit was active, but ps showed the state T.
    check: ssh ${nodes} ps -o pid,stat,cmd -C mysqld
    composeCheck: docker compose exec ${container} ps -o pid,stat,cmd -C mysqld
    repair: ssh ${nodes} sudo pkill -CONT mysqld
    composeRepair: docker compose kill -s CONT ${container}

- defines: chaos mysql connection-leak
  name: mysql-connection-leak
  on: mysql
  at: mysql
  mapped: true
  description: a client leaks connections until the primary has none left
  command: chaos mysql connection-leak --rate 1/s --nodes ${first}
  hurtsUsers: true
  drill: [connection-leak]
  classes:
    - label: connection-leak
      aliases: [too-many-connections, max-connections]
      alerts: [MysqlConnectionsNearLimit, MysqlUnreachable]
      hint: count the connections of each MySQL user (SHOW PROCESSLIST)
  phrases:
    - kind: fault
      topic: connections
      scope: server
      command: chaos mysql connection-leak --rate {assumed:5/s} --nodes {nodes}
      priority: 210
      rank: 140
      match: [connection leak*, leak* ~ connections]
    - kind: symptom
      topic: connections
      scope: server
      command: chaos mysql connection-leak --rate {assumed:5/s} --nodes {nodes}
      priority: 210
      rank: 150
      match: [too many connections, max connections ~ reached|hit|exhausted, hit|hits|reach* max connections]
    - kind: recovery
      scope: server
      ends: [connections]
      priority: 210
      rank: 160
      match: [connection|connections ~ normal|baseline]

- defines: chaos mysql long-transaction
  name: mysql-long-transaction
  on: mysql
  at: mysql
  mapped: true
  description: an idle transaction locks half of the rows on the primary
  command: chaos mysql long-transaction --rows 50% --nodes ${first}
  settles: true
  hurtsUsers: true
  incident:
    on: mysql-first
    story: An idle transaction on the primary held row locks, for which the application's writes waited.
    check: mysql -h ${nodes} -e 'SHOW PROCESSLIST'
    composeCheck: docker compose exec ${container} mysql -e 'SHOW PROCESSLIST'
    repair: mysql -h ${nodes} -e "KILL $(mysql -h ${nodes} -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits GROUP BY 1 ORDER BY count(*) DESC LIMIT 1')"
    composeRepair: docker compose exec ${container} mysql -e "KILL $(docker compose exec ${container} mysql -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits GROUP BY 1 ORDER BY count(*) DESC LIMIT 1')"
  drill: [long-transaction]
  classes:
    - label: long-transaction
      aliases: [lock-wait, lock-contention]
      alerts: [MysqlRowLockWaits, MysqlSlowQueries]
      hint: find the MySQL thread that blocks others (SELECT * FROM sys.innodb_lock_waits)
  phrases:
    - kind: fault
      topic: transaction
      scope: server
      command: chaos mysql long-transaction --rows {percent:20%} --nodes {nodes}
      priority: 210
      rank: 170
      match:
        - long running? transaction
        - idle in transaction
        - transaction $be? left open
        - migration|transaction|query ~ holds|holding|held|takes|took ~ lock|locks
        - migration|transaction ~ locks|locked ~ table|rows
        - takes|took|holds|holding ~ metadata lock|locks
    - kind: action
      topic: kill-query
      scope: server
      ends: [transaction]
      priority: 210
      rank: 90
      match:
        - kill*|terminat*|abort*|cancel* ~ query|queries|transaction|session|migration
        - query|transaction|session|migration $be? killed|terminated|aborted|cancel*

- name: mysql-targets-vanished
  on: system
  at: system
  risk: alerts lose their data
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job mysql
  settles: true
  aims: [{ job: mysql, when: absent }]
# The servers are scaled down to the traffic, which is cheaper to simulate than traffic that fills real servers.
# A simulated server has one thread, so other work stands for its load on the remaining cores.
- name: mysql-saturated
  on: mysql-queried
  mapped: standard
  description: traffic doubles, and the database has room for only 40% more
  command: >-
    chaos workload --factor 2 && chaos node slow --factor ${0.7*headroom} --nodes ${nodes}
    && chaos host cpu-hog --threads ${otherCores} --nodes ${nodes}
  settles: true
  hurtsUsers: true
  buildUp: 1m
  aims: []

# Types that the plan of this file does not run.
- defines: chaos throttle replication
  drill: [replica-lag]
  cause: [source-delay]
  classes:
    - label: replica-lag
      order: 90
      description: replicas are behind
      aliases: [lag, replication-lag, replication-stopped]
      alerts: [ConsistencyLagHigh, ReplicationStopped]
      hint: check replication lag on each replica (SHOW REPLICA STATUS)
      repair: remove what holds the replica back, as runbook replica-lag shows; for PostgreSQL, runbook postgres-standby
    - label: source-delay
      refines: replica-lag
      description: a replica is configured to stay behind
      repair: remove the delay (mysql -h {node} -e 'STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0; START REPLICA')
  phrases:
    - kind: fault
      topic: lag
      scope: replica
      command: chaos throttle replication --latency {duration:30s} --replicas {nodes}
      priority: 210
      rank: 120
      match:
        - source delay
        - delayed replication
        - replication $be? delayed|throttled
    - kind: symptom
      topic: lag
      scope: replica
      command: chaos throttle replication --latency {duration:30s} --replicas {nodes}
      priority: 210
      rank: 130
      match:
        - replication|replica|slave lag|delay
        - replica|replicas|standby|secondary|HOST ~ lags|lagging|lagged
        - replica|replicas|standby|secondary|HOST ~ falls|fell|falling|fallen|DURATION ~ behind
        - HOST lag ~ $up

- defines: chaos replication start
  drill: []
  phrases:
    - kind: action
      topic: start-replication
      scope: replica
      ends: [replication-stop]
      command: chaos replication start --nodes {nodes}
      priority: 210
      rank: 70
      match: [start replica|slave, restart*|resum*|start|starts|started ~ replication, replication ~ restarted]

- defines: chaos replication promote
  drill: [failover]
  classes:
    - label: failover
      order: 100
      description: a replica was promoted
      aliases: [promotion, switchover]
      alerts: [ConsistencyLagHigh, ReplicationStopped]
      hint: check which MySQL server accepts writes, and the source of each replica
      repair: make every server and client follow the new primary, as runbook mysql-failover or runbook postgres-primary shows
  phrases:
    - kind: action
      topic: promote
      scope: replica
      command: chaos replication promote --node {successor}{force}
      priority: 210
      rank: 10
      match:
        - promoted|promotes|promote|promoting ~ $machine
        - $machine $be? promoted
        - failed|fails|fail|failing over
        - failover|switchover ~ to ~ $machine
        - switched|switches over to
        - manual|automatic|forced|planned|database|db failover|switchover
        - initiat*|trigger*|perform*|execut* ~ failover|switchover
        - failover|switchover $be? initiated|triggered|performed|completed|completes|complete

- defines: chaos replication follow
  drill: []
  phrases:
    - kind: action
      topic: follow
      scope: replica
      command: chaos replication follow --nodes {nodes} --source {primary}
      priority: 210
      rank: 30
      match:
        - repoint* ~ replica|replicas|standby|HOST
        - replica|replicas|standby|HOST $be? repointed
        - change replication source
        - change master to

- defines: chaos replication read-only
  drill: []
  phrases:
    - kind: action
      topic: writable
      scope: server
      after: read-only
      command: chaos replication read-only --off --nodes {nodes}
      priority: 130
      match: [writable again, made|make|makes ~ writable, disabl* ~ readonly, readonly ~ off|disabled|lifted]
    - kind: action
      topic: read-only
      scope: server
      command: chaos replication read-only --nodes {old-primary}
      priority: 210
      rank: 40
      match:
        - fenc* ~ $node
        - $node $be? fenced
        - set|sets|made|put|switched ~ readonly
        - enabl* ~ readonly
        - set|sets|made|put|switched ~ $machine to? readonly

- defines: chaos replication rebuild
  drill: []
  phrases:
    - kind: action
      topic: rebuild
      scope: replica
      command: chaos replication rebuild --nodes {nodes}
      priority: 210
      rank: 20
      match:
        - rebuil*|reseed*|reclon*|resync* ~ replica|replicas|standby|secondary|HOST
        - replica|replicas|standby|secondary|HOST $be? rebuilt|reseeded|recloned|resynced
        - rebuil*|reseed*|reclon* the? old|former primary|master

- defines: chaos mysql set-global
  drill: []
  classes:
    - label: binlog-retention
      refines: disk-full
      description: binary logs never expire, and fill the disk
      repair: purge the old binary logs and set binlog_expire_logs_seconds again, as runbook mysql-disk shows
  phrases: []

- defines: chaos mysql metadata-lock
  drill: [metadata-lock]
  classes:
    - label: metadata-lock
      order: 106
      description: statements wait behind a blocked schema change
      aliases: [alter-table, blocked-ddl]
      alerts: [MysqlConnectionsNearLimit, MysqlUnreachable]
      hint: look for threads that wait for a table metadata lock (SHOW PROCESSLIST)
      repair: find the blocking_pid in sys.schema_table_lock_waits, and end that session (mysql -h {node} -e 'KILL ID')
  phrases: []

- defines: chaos mysql errant-write
  drill: [errant-write]
  classes:
    - label: errant-write
      order: 95
      description: a replica has a write that its primary lacks
      aliases: [errant-transaction, duplicate-key, divergence]
      alerts: [ReplicationStopped]
      hint: compare gtid_executed and the last SQL error of each replica (SHOW REPLICA STATUS)
      repair: clone the replica from its primary, as runbook replication-stopped shows
  phrases: []
