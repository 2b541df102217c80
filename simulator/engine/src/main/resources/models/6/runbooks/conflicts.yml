# Concurrent writes created siblings that no policy can merge.
runbook: conflicts
symptom: entities have conflicting versions that require manual resolution
alerts: [ManualConflicts, ConflictRateHigh]
contact: Data Platform
escalation: "@data-oncall"
steps:
- do: List the unresolved conflicts
  run: SELECT entity_id, count(*) AS versions FROM conflicts WHERE resolved_at IS NULL GROUP BY entity_id;
  done: { typed: from conflicts }
- do: Merge the siblings manually
  why: A union keeps all values; keeping the newest, the longest or one node's version loses data.
  run: chaos store merge --keyspace $KEYSPACE --keep union
  done:
    did: chaos store merge
    sql: SELECT max(resolved_at) FROM conflicts HAVING count(*) = count(resolved_at)
- do: Review the conflict resolution policy
