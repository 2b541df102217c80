# Alerts for compaction, flushes and replica downtime in the quorum store. See docs/systems/store.md.
groups:
- name: store-storage
  interval: 15s
  rules:
  # The estimate of pending compactions goes stale while automatic compaction is off, so count
  # SSTables. Size-tiered compaction leaves at most three in each tier.
  - alert: StoreCompactionBacklog
    expr: cassandra_table_livesstablecount > 32
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "Keyspace {{ $labels.keyspace }} has {{ $value }} SSTables on {{ $labels.instance }}"
      remedy: check that compaction is enabled and not throttled
  - alert: StoreReadAmplification
    expr: cassandra_table_sstablesperreadhistogram{quantile="0.99"} > 32
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "Reads of {{ $labels.keyspace }} visit up to {{ $value }} SSTables on {{ $labels.instance }}"
      remedy: resume compaction
  - alert: StoreFlushFailing
    expr: increase(cassandra_storage_exceptions_count[2m]) > 0
    for: 1m
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} cannot flush its memtables"
      remedy: free disk space
  - alert: StoreRequestsDropped
    expr: rate(cassandra_droppedmessage_dropped_count[2m]) > 0
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "{{ $labels.instance }} drops {{ $labels.droppedmessage }} requests that waited too long"
      remedy: check the disk and the compaction backlog
  - alert: StoreReplicaDown
    expr: max by (job) (cassandra_down_endpoint_count) > 0
    for: 2m
    labels: {severity: warn, team: infrastructure}
    annotations:
      summary: "A store node considers {{ $value }} of its peers down"
      remedy: start and repair the node within gc grace, or else replace its data
  # Peers do not quarantine a node if keys would lose their quorum, and ByzantineNode stays silent.
  - alert: StoreNodeContradicted
    expr: |
      sum by (job, node) (increase(store_accusations_total[1m])) > 0
      unless on (job, node) quarantined_node
    for: 30s
    labels: {severity: page, team: infrastructure}
    annotations:
      summary: "Peers contradict the data of {{ $labels.node }}, which is still in service"
      remedy: replace the node's volume, then repair it
