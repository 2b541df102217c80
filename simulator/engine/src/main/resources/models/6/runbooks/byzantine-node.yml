# A node returns incorrect data. Do not restart it: that destroys the evidence.
runbook: byzantine-node
symptom: one node's responses contradict those of its peers
alerts: [ByzantineNode]
contact: Security
escalation: "@security-oncall"
steps:
- do: Identify the node whose data differs from its peers
  run: |
    SELECT unnest([fields->>'node', fields->>'peer']) AS store, count(*) AS differences
    FROM events
    WHERE kind IN ('tree-exchanged', 'accused')
    GROUP BY store
    ORDER BY differences DESC;
  done: { typed: from events }
- do: Stop routing requests to the node
  run: kubectl cordon $NODE
  done: { did: chaos node cordon }
- do: Quarantine the node
  why: A majority of its peers must agree to stop reading from it and counting it toward quorums.
  run: kubectl drain $NODE --force
  done: { promql: 'count(quarantined_node) > count(up{job="store"}) / 2' }
- do: Preserve its disk and logs for the investigation
