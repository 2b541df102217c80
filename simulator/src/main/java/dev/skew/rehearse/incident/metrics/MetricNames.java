package dev.skew.rehearse.incident.metrics;

import java.util.List;
import java.util.stream.Stream;

/** The metrics that the analysis reads. */
public final class MetricNames {
  static final String UP = "up";
  static final String SCRAPE_DURATION = "scrape_duration_seconds";
  static final String START_TIME = "process_start_time_seconds";
  static final String CPU = "process_cpu_seconds_total";
  static final String APP_INFO = "app_info";

  static final String HAS_LEADER = "etcd_server_has_leader";
  static final String IS_LEADER = "etcd_server_is_leader";
  static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";
  static final String SERVER_ID = "etcd_server_id";
  static final String ETCD_VERSION = "etcd_server_version";
  static final String COMMITTED = "etcd_server_proposals_committed_total";
  static final String PROPOSALS_FAILED = "etcd_server_proposals_failed_total";
  static final String DB_SIZE = "etcd_mvcc_db_total_size_in_bytes";
  static final String RANGES = "etcd_mvcc_range_total";
  static final String ACTIVE_PEERS = "etcd_network_active_peers";
  static final String DISCONNECTS = "etcd_network_disconnected_peers_total";
  static final String ROUND_TRIP = "etcd_network_peer_round_trip_time_seconds";
  static final String FSYNC = "etcd_disk_wal_fsync_duration_seconds";
  static final String GRPC_STARTED = "grpc_server_started_total";

  static final String MYSQL_UP = "mysql_up";
  static final String MYSQL_VERSION = "mysql_version_info";
  static final String UPTIME = "mysql_global_status_uptime";
  static final String COMMANDS = "mysql_global_status_commands_total";
  static final String CONNECTED = "mysql_global_status_threads_connected";
  static final String READ_ONLY = "mysql_global_variables_read_only";
  static final String BINLOG_SIZE = "mysql_binlog_size_bytes";
  static final String SQL_DELAY = "mysql_slave_status_sql_delay";
  static final String IO_ERROR = "mysql_slave_status_last_io_errno";
  static final String SQL_ERROR = "mysql_slave_status_last_sql_errno";

  // mysqld_exporter names these after the columns, which MySQL 8.0.22 renamed.
  static final List<String> LAG = replicaStatus("seconds_behind_master", "seconds_behind_source");
  static final List<String> IO_RUNNING = replicaStatus("slave_io_running", "replica_io_running");
  static final List<String> SQL_RUNNING = replicaStatus("slave_sql_running", "replica_sql_running");
  static final List<String> RECEIVED = replicaStatus("read_master_log_pos", "read_source_log_pos");

  static final String DOWN_ENDPOINTS = "cassandra_down_endpoint_count";
  static final String PEER_TIMEOUTS = "cassandra_connection_timeouts_count";
  static final String HINTS = "cassandra_storage_totalhints_count";
  static final String COMPACTIONS = "cassandra_compaction_pendingtasks";
  static final String REQUEST_LATENCY = "cassandra_clientrequest_latency_seconds";

  static final String TIME = "node_time_seconds";
  static final String BOOT_TIME = "node_boot_time_seconds";
  static final String UNAME = "node_uname_info";
  static final String WRITE_TIME = "node_disk_write_time_seconds_total";
  static final String WRITES = "node_disk_writes_completed_total";
  static final String IO_NOW = "node_disk_io_now";
  static final String FREE_SPACE = "node_filesystem_avail_bytes";
  static final String MEMORY = "node_memory_MemAvailable_bytes";
  static final String SEGMENTS = "node_netstat_Tcp_OutSegs";
  static final String RETRANSMITS = "node_netstat_Tcp_RetransSegs";

  static final String SUM = "_sum";
  static final String COUNT = "_count";

  /** Every name, for a query or a filter. */
  public static final List<String> ALL =
      Stream.of(
              List.of(UP, SCRAPE_DURATION, START_TIME, CPU, APP_INFO),
              List.of(HAS_LEADER, IS_LEADER, LEADER_CHANGES, SERVER_ID, ETCD_VERSION, COMMITTED),
              List.of(PROPOSALS_FAILED, DB_SIZE, RANGES, ACTIVE_PEERS, DISCONNECTS, GRPC_STARTED),
              List.of(ROUND_TRIP + SUM, ROUND_TRIP + COUNT, FSYNC + SUM, FSYNC + COUNT),
              List.of(MYSQL_UP, MYSQL_VERSION, UPTIME, COMMANDS, CONNECTED, READ_ONLY),
              List.of(BINLOG_SIZE, SQL_DELAY, IO_ERROR, SQL_ERROR),
              LAG,
              IO_RUNNING,
              SQL_RUNNING,
              RECEIVED,
              List.of(DOWN_ENDPOINTS, PEER_TIMEOUTS, HINTS, COMPACTIONS),
              List.of(REQUEST_LATENCY + SUM, REQUEST_LATENCY + COUNT),
              List.of(TIME, BOOT_TIME, UNAME, WRITE_TIME, WRITES, IO_NOW, MEMORY),
              List.of(FREE_SPACE, SEGMENTS, RETRANSMITS))
          .flatMap(List::stream)
          .toList();

  private MetricNames() {}

  private static List<String> replicaStatus(String former, String current) {
    return List.of("mysql_slave_status_" + former, "mysql_slave_status_" + current);
  }
}
