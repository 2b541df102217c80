runbook: postgres-standby
symptom: a PostgreSQL standby lags or does not stream
alerts: [PostgresReplicaLag, PostgresStandbyNotStreaming, PostgresCommitsWaitForStandby]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: Ask the primary which standbys stream
  why: patronictl list also says running for a standby that does not.
  run: psql -h $PRIMARY -c 'SELECT application_name, state, sync_state, flush_lag, replay_lag FROM pg_stat_replication'
  done: { typed: pg_stat_replication }
  choose: [replay lags, missing and stopped, missing but running]
- do: Look for a long query on the standby
  if: replay lags
  why: Replay waits for it, up to max_standby_streaming_delay. If flush_lag is high too, check the disk and the network.
  run: psql -h $NODE -c "SELECT pid, usename, now() - xact_start AS age, query FROM pg_stat_activity WHERE xact_start IS NOT NULL ORDER BY xact_start LIMIT 5"
  done: { typed: xact_start }
- do: End its session
  if: replay lags
  run: psql -h $NODE -c "SELECT pg_terminate_backend($PID)"
  done: { did: chaos postgres terminate }
- do: Start its Patroni
  if: missing and stopped
  why: Commits that wait for a synchronous standby continue once it has caught up.
  run: ssh $NODE sudo systemctl start patroni
  done: { did: chaos unit start }
- do: Read its log
  if: missing but running
  run: ssh $NODE sudo tail /var/log/postgresql/postgresql-15-main.log
- do: Copy it again, if it needs removed WAL or has diverged
  if: missing but running
  why: This deletes its data. If it only cannot connect, repair the network instead.
  run: patronictl reinit main $NODE --force
  done: { did: chaos patroni reinit }
- do: Verify that every standby streams
  run: sleep 30; psql -h $PRIMARY -c 'SELECT application_name, state, replay_lag FROM pg_stat_replication'
  done: { promql: 'count(pg_stat_replication_pg_wal_lsn_diff{state="streaming"}) == count(up{job="postgres"}) - 1 and max(pg_replication_lag_seconds) < 30' }
