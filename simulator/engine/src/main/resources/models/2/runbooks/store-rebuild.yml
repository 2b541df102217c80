runbook: store-rebuild
symptom: peers contradict the data of a store node that is still in service
alerts: [StoreNodeContradicted]
contact: Infrastructure
escalation: "@infra-oncall"
steps:
- do: Confirm that several peers accuse the same node
  why: The label instance is the accuser, and node is the accused.
  run: promql store_accusations_total
  done: { typed: store_accusations_total }
- do: Check that all other nodes are up
  why: The next step discards one copy of the data.
  run: nodetool -h $NODE status
  done: { typed: status }
- do: Replace the volume of the accused node
  why: A restart keeps the corrupt data.
  run: kubectl delete pvc/data-$NODE pod/$NODE
  done: { did: chaos store delete-volume }
- do: Stream any rows that it still lacks
  run: nodetool -h $NODE repair
  done: { did: chaos store repair }
- do: Verify that the alert has resolved
  run: alerts
  done: { resolved: StoreNodeContradicted }
