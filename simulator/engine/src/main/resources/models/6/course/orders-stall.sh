# Ends the session at the head of a lock queue. Without a queue, asks why statements are slow.
primary=$(patronictl dsn | grep -o 'postgres-[0-9]')
sessions=$(psql -h $primary -Atc "SELECT pid, state, query FROM pg_stat_activity WHERE xact_start < now() - interval '20 seconds' ORDER BY xact_start")
oldest=$(echo "$sessions" | head -1)
pid=$(echo "$oldest" | cut -d'|' -f1)

if echo "$oldest" | grep 'idle in transaction'; then
  if echo "$sessions" | grep 'ALTER TABLE'; then claim lock-queue $primary; else claim long-transaction $primary; fi
  psql -h $primary -c "SELECT pg_terminate_backend($pid)"
elif echo "$oldest" | grep 'ALTER TABLE'; then
  claim table-rewrite $primary
  psql -h $primary -c "SELECT pg_cancel_backend($pid)"
elif job=$(ssh $primary ps aux | awk '$8 ~ /^D/ && $1 != "postgres" {print $2}' | grep .); then
  claim io-hog $primary
  ssh $primary sudo kill $job
elif promql 'rate(pg_stat_user_tables_seq_scan[1m]) > 0' | grep $primary; then
  claim slow-query $primary
  psql -h $primary -c 'ANALYZE orders'
else
  disk=$(ssh $primary iostat -x)
  claim disk $primary
  escalate datacenter --node $primary --evidence "commits wait for the disk: $disk"
fi

while alerts | grep 'firing  *PgbouncerClientsWaiting'; do sleep 30; done
