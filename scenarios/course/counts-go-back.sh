# Finds the client that loses its leases, has the store reject late writes, and tests its link.
# A frozen client answers no scrape, so the query looks at a range.
client=$(promql 'topk(1, sum by (instance) (increase(client_lock_leases_expired_total[5m])))' | grep -o 'client-[0-9]')
kubectl set env deployment/api-server FENCING=on
link=$(ssh etcd-0 ping -c 10 $client | tail -2)

if echo "$link" | grep -E 'mdev = [0-9.]+/[0-9]{3}'; then
  claim delay $client
  escalate network --node $client --evidence "ping from etcd-0: $link"
elif echo "$link" | grep ' 0% packet loss'; then
  sql "SELECT time, node_id, message FROM events WHERE kind = 'lock-lost' ORDER BY time DESC LIMIT 5"
  claim client-pauses $client
else
  claim message-loss $client
  escalate network --node $client --evidence "ping from etcd-0: $link"
fi

while alerts | grep 'firing  LockLeasesExpiring'; do sleep 15; done
