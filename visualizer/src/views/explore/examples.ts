export interface Example {
  readonly about: string;
  readonly query: string;
}

interface PromqlExample extends Example {
  /** The metric without which it has no result. */
  readonly metric?: string;
  /** Whether it is about clocks, which an application's team leaves to others. */
  readonly isOfClocks?: boolean;
}

interface SqlExample extends Example {
  /** The role of the nodes that fill its table; by default, any. */
  readonly role?: string;
}

/** The examples whose metrics a sandbox has scraped, which its monitoring profile also decides. */
export function promqlExamples(metrics: readonly string[], hasApplication = false): Example[] {
  return PROMQL_EXAMPLES.filter(
    ({ metric, isOfClocks }) =>
      (metric === undefined || metrics.includes(metric)) && !(isOfClocks && hasApplication),
  );
}

/** The examples for a sandbox whose nodes have these roles. */
export function sqlExamples(roles: readonly string[]): Example[] {
  return SQL_EXAMPLES.filter(({ role }) => role === undefined || roles.includes(role));
}

export const PROMQL_EXAMPLES: readonly PromqlExample[] = [
  { about: "Targets up, by job", query: "sum by (job) (up)" },
  {
    about: "Responses by route and status",
    metric: "http_server_request_duration_seconds_count",
    query: `sum by (http_route, http_response_status_code) (
  rate(http_server_request_duration_seconds_count[1m])
)`,
  },
  {
    about: "Calls by callee and error",
    metric: "http_client_request_duration_seconds_count",
    query: `sum by (server_address, error_type) (
  rate(http_client_request_duration_seconds_count[1m])
)`,
  },
  {
    about: "p99 latency by callee",
    metric: "http_client_request_duration_seconds_bucket",
    query: `histogram_quantile(0.99, sum by (server_address, le) (
  rate(http_client_request_duration_seconds_bucket[1m])
))`,
  },
  {
    about: "etcd members that have a leader",
    metric: "etcd_server_has_leader",
    query: "etcd_server_has_leader",
  },
  {
    about: "etcd leader changes in 15 minutes",
    metric: "etcd_server_leader_changes_seen_total",
    query: "changes(etcd_server_leader_changes_seen_total[15m])",
  },
  {
    about: "Store writes by result",
    metric: "quorum_writes_total",
    query: "sum by (result) (rate(quorum_writes_total[1m]))",
  },
  {
    about: "Store conflicts per second",
    metric: "conflicts_total",
    query: "sum(rate(conflicts_total[5m]))",
  },
  {
    about: "Store nodes by version",
    metric: "app_info",
    query: "count by (app_version) (app_info)",
  },
  {
    about: "MySQL replication lag in seconds",
    metric: "mysql_slave_lag_seconds",
    query: "mysql_slave_lag_seconds",
  },
  {
    about: "MySQL servers that are read-only",
    metric: "mysql_global_variables_read_only",
    query: "mysql_global_variables_read_only",
  },
  {
    about: "PostgreSQL replication lag in seconds",
    metric: "pg_replication_lag_seconds",
    query: "pg_replication_lag_seconds",
  },
  {
    about: "PostgreSQL sessions by state",
    metric: "pg_stat_activity_count",
    query: "sum by (state) (pg_stat_activity_count)",
  },
  {
    about: "Available pods by deployment",
    metric: "kube_deployment_status_replicas_available",
    query: "sum by (deployment) (kube_deployment_status_replicas_available)",
  },
  {
    about: "Clock offsets in seconds",
    metric: "node_time_seconds",
    isOfClocks: true,
    query: "node_time_seconds - timestamp(node_time_seconds)",
  },
  {
    about: "p99 latency by caller and destination",
    metric: "http_request_duration_seconds_bucket",
    query: `histogram_quantile(0.99, sum by (service, destination, le) (
  rate(http_request_duration_seconds_bucket[5m])
))`,
  },
  {
    about: "Share of requests without a response",
    metric: "messages_sent_total",
    query: `clamp_min(1 - sum by (service, destination) (rate(messages_received_total[5m]))
  / sum by (service, destination) (rate(messages_sent_total[5m])), 0)`,
  },
  {
    about: "Attempts per request, by layer",
    metric: "requests_total",
    query: `sum by (layer) (rate(requests_total[1m]))
  / sum by (layer) (rate(requests_total{retry="false"}[1m]))`,
  },
];

/** Each also appears in docs/simulation/sql.md, whose queries are tested. */
export const SQL_EXAMPLES: readonly SqlExample[] = [
  {
    about: "Write conflicts",
    role: "store",
    query: `SELECT count(DISTINCT entity_id) AS entities,
       count(*) FILTER (resolved_at IS NULL) AS versions_left
FROM conflicts;`,
  },
  {
    about: "Replication lag by region",
    role: "mysql",
    query: `-- Replication Lag by Region
SELECT
    replica_region,
    MAX(master_timestamp - replica_timestamp) as max_lag_ms,
    AVG(master_timestamp - replica_timestamp) as avg_lag_ms,
    PERCENTILE_CONT(0.99) WITHIN GROUP (ORDER BY
        master_timestamp - replica_timestamp) as p99_lag_ms
FROM replication_status
WHERE check_time > NOW() - INTERVAL '5 minutes'
GROUP BY replica_region
ORDER BY max_lag_ms DESC;`,
  },
  {
    about: "Running versions",
    query: `SELECT role, app_version, count(DISTINCT node_id) AS node_count, max(last_seen) AS last_active
FROM node_heartbeats
WHERE last_seen > now() - INTERVAL '1 minute'
GROUP BY ALL
ORDER BY ALL;`,
  },
  {
    about: "Maximum clock skew in 24 hours",
    query: `-- Max clock skew
SELECT MAX(abs(offset_ms)) FROM ntp_metrics
WHERE time > NOW() - INTERVAL '24 hours';`,
  },
  {
    about: "Timeout-retry loops",
    query: `-- Timeout loops
SELECT COUNT(*) FROM requests
WHERE status = 'timeout' AND retry_count > 0
AND time > NOW() - INTERVAL '24 hours';`,
  },
  {
    about: "Concurrent writes",
    role: "store",
    query: `-- Concurrent writes
SELECT entity_id, COUNT(DISTINCT node_id)
FROM writes
WHERE time > NOW() - INTERVAL '24 hours'
GROUP BY entity_id, DATE_TRUNC('second', timestamp)
HAVING COUNT(DISTINCT node_id) > 1;`,
  },
  {
    about: "Commit index by member",
    role: "etcd",
    query: `-- Find divergence point
SELECT MAX(committed_index) FROM raft_log GROUP BY node_id;`,
  },
  {
    about: "Leader elections",
    role: "etcd",
    query: `SELECT time, node_id, message
FROM events
WHERE kind = 'role-changed' AND fields->>'role' = 'leader'
ORDER BY time;`,
  },
];
