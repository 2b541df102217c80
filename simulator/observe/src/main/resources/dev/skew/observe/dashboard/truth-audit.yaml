# The daily audit of partitions, versions, staleness and conflicts; all values should be zero.
# Stored runs keep these figures by query text, so a changed query needs `formerly`.
title: Daily Truth Audit
panels:
  - id: partitioned-nodes
    title: Any partitioned nodes?
    type: figures
    target: 0
    limits: warn above 0, page 0
    queries:
      - title: etcd members without a leader
        systems: etcd
        query: count(etcd_server_has_leader == 0) or vector(0)
      # A quarantined node is marked down too, but it is not partitioned.
      - title: store nodes marked down by a peer
        systems: store
        query: |-
          max(store_down_members - count without (node) (quarantined_node) or store_down_members)
          or vector(0)
        formerly: max(store_down_members) or vector(0)

  - id: version-mismatch
    title: Any version mismatch?
    systems: store
    type: figures
    target: 0
    queries:
      - title: extra versions running
        limits: warn above 0, page 1
        query: count(count by (app_version) (app_info)) - 1

  - id: replica-staleness
    title: Max replica staleness?
    systems: mysql store
    type: figures
    target: below 3 s
    queries:
      - title: most stale replica
        unit: seconds
        limits: warn above 3, page 5
        query: max(mysql_slave_lag_seconds or store_replication_lag_seconds)
        formerly: max(mysql_slave_lag_seconds)

  - id: conflict-backlog
    title: Conflict backlog size?
    systems: store
    type: figures
    target: 0
    queries:
      - title: unresolved conflicts
        limits: warn above 0, page 50
        query: max(conflict_backlog)
