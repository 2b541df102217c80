# Asks the database whether the connections are busy before it suspects a leak.
primary=$(patronictl dsn | grep -o 'postgres-[0-9]')
sessions=$(psql -h $primary -Atc "SELECT pid, usename, state FROM pg_stat_activity WHERE state <> 'idle' AND xact_start < now() - interval '1 second' ORDER BY xact_start")
if blocker=$(echo "$sessions" | grep -m1 'idle in transaction'); then
  psql -h $primary -c "SELECT pg_terminate_backend(${blocker%%|*})"
  claim long-transaction $primary
  exit
fi
if promql 'rate(db_client_connection_use_time_seconds_sum[1m]) > 4' | grep instance; then
  psql -h $primary -c 'ANALYZE orders'
  claim slow-query $primary
  exit
fi

service=$(promql 'sum by (app) (rate(db_client_connection_timeouts_total[1m]) * on (job, instance) group_left (app) app_build_info) > 0' | grep -oP 'app="\K[a-z]+')
versions="app_build_info{app=\"$service\"}"
if previous=$(promql "last_over_time(${versions}[30m]) unless on (version) $versions" | grep -m1 -oP 'version="\K[^"]+'); then
  kubectl set image deployment/$service $service=registry.example/$service:$previous
  claim bad-release $service
else
  escalate application --service $service --evidence 'its pools are empty while the database is idle'
  claim pool-exhaustion $service
  until escalate status | grep resolved; do sleep 30; done
fi
