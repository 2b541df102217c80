runbook: expired-locks
symptom: clients lose the leases of their locks
alerts: [LockLeasesExpiring]
contact: Services
steps:
- do: Find the clients whose leases expire
  run: promql 'sum by (instance) (increase(client_lock_leases_expired_total[5m]))'
  done: { typed: leases_expired }
- do: Check that etcd is healthy
  why: If it is, and only one client loses leases, that client has stopped renewing them.
  run: etcdctl endpoint health --cluster
  done: { typed: endpoint health }
- do: Make the store reject the writes of former holders
  why: That protects the data whatever the cause. A longer TTL would only make the loss rarer, and every takeover slower.
  run: kubectl set env deployment/api-server FENCING=on
  done: { did: chaos client guard }
- do: Test the link from etcd to that client
  why: To etcd, a frozen process and a bad link look the same. A machine answers pings while its process is frozen.
  run: ssh etcd-0 ping -c 10 $CLIENT
  done: { typed: ping }
  choose: [clean, lossy or slow]
- do: Read how long that client believed that it held its locks
  if: clean
  why: A time far above that of an update means that the process was frozen. In a drill, claim client-pauses.
  run: sql "SELECT time, node_id, message FROM events WHERE kind = 'lock-lost' ORDER BY time DESC LIMIT 10"
  done: { typed: lock-lost }
- do: Ask the network team to repair the link
  if: lossy or slow
  why: Until then, the client also holds up those that wait for its locks. In a drill, claim message-loss or delay.
  run: escalate network --node $CLIENT --evidence 'ping from etcd-0 shows loss or delay'
  done: { did: chaos escalate }
- do: Verify that every client uses fencing
  why: Leases may still expire, but without harm. Tell the owners of the data since when updates may have been lost.
  run: promql 'client_update_safeguard_enabled{safeguard="fencing"}'; alerts
  done: { resolved: LockLeasesExpiring }
