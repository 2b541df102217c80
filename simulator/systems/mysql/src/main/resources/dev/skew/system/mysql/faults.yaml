# The faults of the plan `mysql` of skew tune. FaultCatalog describes the format.
- name: mysql-primary-down
  description: mysqld is down on the primary
  command: chaos node crash --kind kill --nodes mysql-0
  hurtsUsers: true
  incident:
    on: mysql-first
    story: mysqld was killed on the primary. Its machine and its data were intact, so no failover was needed.
    check: promql 'mysql_up == 0'
    repair: ssh ${nodes} sudo systemctl start mysql
- name: mysql-replica-down
  description: mysqld is down on one replica
  command: chaos node crash --kind kill --nodes mysql-1
- name: mysql-host-down
  description: a replica's host is down, and its exporter with it
  command: chaos node crash --nodes mysql-1
- name: mysql-sql-stopped
  description: the SQL thread of one replica stops
  command: chaos replication stop --thread sql --nodes mysql-1
- name: mysql-partition
  description: one replica cannot reach the primary
  command: chaos network partition --nodes mysql-1
- name: mysql-replica-lag
  description: one replica falls behind because fsync takes 5s
  command: chaos node disk --fault slow --latency 5s --nodes mysql-1
- name: mysql-frozen
  description: mysqld is frozen on one replica
  command: chaos node pause --nodes mysql-1
- name: mysql-primary-frozen
  description: mysqld is frozen on the primary
  command: chaos node pause --nodes mysql-0
  hurtsUsers: true
  incident:
    on: mysql-first
    story: mysqld was frozen on the primary. Its unit was active, but ps showed the state T.
    check: ssh ${nodes} ps -o pid,stat,cmd -C mysqld
    repair: ssh ${nodes} sudo pkill -CONT mysqld
- name: mysql-connection-leak
  description: a client leaks connections until the primary has none left
  command: chaos mysql connection-leak --rate 1/s --nodes mysql-0
  hurtsUsers: true
- name: mysql-long-transaction
  description: an idle transaction locks half of the rows on the primary
  command: chaos mysql long-transaction --rows 50% --nodes mysql-0
  hurtsUsers: true
  incident:
    on: mysql-first
    story: An idle transaction on the primary held row locks, for which the application's writes waited.
    check: mysql -h ${nodes} -e 'SHOW PROCESSLIST'
    repair: mysql -h ${nodes} -e "KILL $(mysql -h ${nodes} -Nse 'SELECT blocking_pid FROM sys.innodb_lock_waits GROUP BY 1 ORDER BY count(*) DESC LIMIT 1')"
- name: mysql-targets-vanished
  description: service discovery loses all targets of the job
  command: chaos scrape drop --job mysql
  aims: [{ job: mysql, when: absent }]
