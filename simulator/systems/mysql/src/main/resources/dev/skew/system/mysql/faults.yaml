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
    repair: ssh ${nodes} sudo systemctl start mysql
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
- name: mysql-sql-stopped
  on: mysql
  at: mysql
  mapped: true
  risk: a replica serves stale data
  description: the SQL thread of one replica stops
  command: chaos replication stop --thread sql --nodes ${second}
  settles: true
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
    repair: ssh ${nodes} sudo pkill -CONT mysqld
- name: mysql-connection-leak
  on: mysql
  at: mysql
  mapped: true
  description: a client leaks connections until the primary has none left
  command: chaos mysql connection-leak --rate 1/s --nodes ${first}
  hurtsUsers: true
- name: mysql-long-transaction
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
    repair: mysql -h ${nodes} -e "KILL $(mysql -h ${nodes} -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits GROUP BY 1 ORDER BY count(*) DESC LIMIT 1')"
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
