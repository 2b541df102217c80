# Checks the steps of a failover in order: promotion, commits, clients.
members=$(patronictl list)
down=$(promql 'up{job="patroni"} == 0' | grep -o 'postgres-[0-9]' | sort -u)

if [ -z "$down" ]; then
  service=$(promql 'topk(1, app_server_address_error_type:calls:rate2m{error_type!="", server_address="postgres"})' | grep -oP 'app="\K[a-z]+')
  kubectl logs deployment/$service | grep -v HTTP/ | tail -5 | grep read-only
  kubectl rollout restart deployment/$service
  claim stale-address $service
elif ssh $down uptime; then
  ssh $down sudo systemctl start patroni
  claim crash $down
else
  echo "$members" | grep 'Maintenance mode' && patronictl resume
  claim machine-down $down
  escalate datacenter --node $down --evidence 'ssh times out'
fi
