runbook: store-rebuild
symptom: the replicas of a store disagree
alerts: [StoreNodeContradicted]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Check whether several peers accuse the same node
  why: The label instance is the accuser, and node is the accused.
  run: promql store_accusations_total
  done: { typed: store_accusations_total }
  choose: [accused, not accused]
- do: Check that all other nodes are up
  if: accused
  why: The next step discards one copy of the data.
  run: nodetool -h $NODE status
  done: { typed: status }
- do: Replace the volume of the accused node
  if: accused
  why: A restart keeps the corrupt data. In a drill, claim lying-node.
  run: kubectl delete pvc/data-$NODE pod/$NODE
  done: { did: chaos store delete-volume }
- do: Find the node that misses writes, and check its process and its disk
  if: not accused
  why: A node that is cut off sees all of its peers as down. Its data is only old, so keep its volume.
  run: promql 'up{job="store"} == 0 or cassandra_down_endpoint_count > 1 or node_filesystem_avail_bytes < 1e6'; ssh $NODE 'ps -o stat,cmd -C store; df -h /'
  done: { typed: down_endpoint_count }
  choose: [state T, no space, neither]
- do: Resume the process
  if: state T
  why: In a drill, claim pause.
  run: ssh $NODE sudo pkill -CONT store
  done: { typed: -CONT }
- do: Free the space
  if: no space
  run: runbook disk-full
  done: { typed: runbook disk-full }
- do: Check its path to its peers
  if: neither
  run: runbook network-path
  done: { typed: runbook network-path }
- do: Stream any rows that it still lacks
  run: nodetool -h $NODE repair
  done: { did: chaos store repair }
- do: Verify that the alerts resolve
  run: alerts
  done: { typed: alerts }
