# The consistency of the cluster, with an overall score.
title: Truth Health Monitor
panels:
  - id: quorum-failures
    title: Write Quorum Failures
    type: figures
    target: below 1 % over 5m
    unit: share
    limits: warn above 0.005, page 0.01
    queries:
      - title: quorum store
        systems: store
        query: |-
          (sum(increase(quorum_writes_total{result!="ok"}[5m])) or vector(0))
            / sum(increase(quorum_writes_total[5m]))
      - title: etcd
        systems: etcd
        query: |-
          (sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange", grpc_code!="OK"}[5m])) or vector(0))
            / sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange"}[5m]))

  - id: consistency-lag
    title: P99 Consistency Lag
    type: figures
    target: below 5 s
    queries:
      - title: replica lag
        systems: mysql store
        unit: seconds
        limits: warn above 3, page 5
        query: quantile(0.99, mysql_slave_lag_seconds or store_replication_lag_seconds)
      # A replica with a stopped SQL thread reports no lag, which is worse than high lag.
      - title: stopped MySQL replicas
        systems: mysql
        limits: warn above 0, page 0
        query: sum((mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running) == bool 0)

  - id: fork-length
    title: Fork Length
    systems: etcd
    type: figures
    target: at most 1 entry
    queries:
      # These entries may conflict with the log of the other members.
      - title: uncommitted entries without a leader
        limits: warn above 1, page 2
        query: max(raft_uncommitted_entries * (etcd_server_has_leader == bool 0))

  - id: byzantine-alerts
    title: Byzantine Alerts
    systems: store
    type: figures
    target: 0
    queries:
      - title: quarantined nodes
        limits: warn above 0, page 1
        query: count(count by (node) (quarantined_node)) or vector(0)
      - title: accused, but not quarantined
        limits: warn above 0, page 1
        query: count(sum by (node) (increase(store_accusations_total[2m])) > 0 unless on (node) quarantined_node) or vector(0)

  - id: conflict-resolution
    title: Conflict Resolution
    systems: store
    type: figures
    target: at most 10 manual per day
    queries:
      - title: conflicts (24h)
        query: sum(increase(conflicts_total[24h]))
      - title: auto-resolved
        query: sum(increase(conflicts_resolved_total{by!="operator"}[24h]))
      - title: manual
        limits: warn above 10, page 50
        query: sum(increase(conflicts_manual_total[24h]))

  - id: versions
    title: Version Distribution
    systems: store
    type: bars
    target: at most 2 versions
    row: "{app_version}"
    queries:
      - title: share of nodes
        unit: share
        query: count by (app_version) (app_info) / scalar(count(app_info))

  - id: confidence
    title: Truth Confidence Score
    type: figures
    target: above 99 %
    unit: share
    limits: warn below 0.99, page 0.9
    queries:
      # The product of the factors below. Each is a healthy fraction, and is 1 if its system is absent.
      - title: overall score
        systems: etcd mysql store
        query: |-
          (1 - (((sum(increase(quorum_writes_total{result!="ok"}[5m])) or vector(0))
            / sum(increase(quorum_writes_total[5m]))) >= 0 or vector(0)))
            * (1 - (((sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange", grpc_code!="OK"}[5m])) or vector(0))
            / sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange"}[5m]))) >= 0 or vector(0)))
            * (avg(etcd_server_has_leader) or 0 * count(up{job="etcd"} == 0) or vector(1))
            * (1 - clamp_max(max(mysql_slave_lag_seconds or store_replication_lag_seconds) / 30, 1) or vector(1))
            * (1 - count(count by (node) (quarantined_node)) / count(app_info) or vector(1))
      - title: store write success rate
        systems: store
        query: |-
          1 - (((sum(increase(quorum_writes_total{result!="ok"}[5m])) or vector(0))
            / sum(increase(quorum_writes_total[5m]))) >= 0 or vector(0))
      - title: etcd write success rate
        systems: etcd
        query: |-
          1 - (((sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange", grpc_code!="OK"}[5m])) or vector(0))
            / sum(increase(grpc_server_handled_total{grpc_method=~"Put|Txn|DeleteRange"}[5m]))) >= 0 or vector(0))
      # Of the running members, and 0 if none is running.
      - title: etcd members with a leader
        systems: etcd
        query: avg(etcd_server_has_leader) or 0 * count(up{job="etcd"} == 0) or vector(1)
      - title: replica freshness
        systems: mysql store
        query: 1 - clamp_max(max(mysql_slave_lag_seconds or store_replication_lag_seconds) / 30, 1) or vector(1)
      - title: nodes not quarantined
        systems: store
        query: 1 - count(count by (node) (quarantined_node)) / count(app_info) or vector(1)
