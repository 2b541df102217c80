runbook: postgres-primary
symptom: a Patroni cluster has no primary, or more than one
alerts: [PostgresNoPrimary, PostgresTwoPrimaries, PostgresDown, PatroniDown, PatroniNoLeader, PatroniCannotReachEtcd, PatroniFailsafeActive, PatroniPaused, PgbouncerDown]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Compare Patroni's view with the servers and with etcd
  why: patronictl shows what etcd last stored, even without a quorum. A server that prints f accepts writes.
  run: |
    patronictl list
    promql 'up{job=~"etcd|patroni"} == 0'
    for host in $HOSTS; do psql -h $host -Atc "SELECT '$host', pg_is_in_recovery()"; done
  done: { typed: pg_is_in_recovery }
  choose: [etcd is down, a Patroni is down, maintenance mode, none of these]
- do: Start or resume the etcd members
  if: etcd is down
  why: >-
    Patroni promotes a server by itself once etcd has a quorum; if they do not start, see the runbook
    quorum-loss. Do not promote by hand, and in failsafe mode do not restart any database host.
    In a drill, claim pause if their units were active, and otherwise crash.
  run: for host in $DOWN; do ssh $host 'sudo pkill -CONT etcd || sudo systemctl start --no-block etcd'; done
  done: { typed: etcd }
- do: Restart that Patroni
  if: a Patroni is down
  why: >-
    This stops a second primary and rewinds it, which discards the writes that only it has. If ps shows
    the state T, do not send SIGCONT, because Patroni before 3.0.3 would take the leader key from the new primary.
    In a drill, claim frozen-patroni.
  run: ssh $NODE sudo systemctl restart patroni
  done: { did: chaos unit restart }
- do: End the maintenance, unless someone is still working on the cluster
  if: maintenance mode
  why: While it is paused, Patroni neither restarts PostgreSQL nor fails over. In a drill, claim crash for the server that is down.
  run: patronictl resume
  done: { did: chaos patroni edit-config }
- do: Check the path from each database host to etcd
  if: none of these
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Verify that one member leads and all run on its timeline
  run: sleep 30; patronictl list
  done: { promql: 'sum(patroni_primary) == 1 and min(patroni_postgres_timeline) == max(patroni_postgres_timeline)' }
