package dev.skew.system.mysql;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.Page;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ReplicaStatus.IoState;
import java.util.Optional;
import java.util.function.Function;

/**
 * mysqld_exporter beside a MySQL server: what {@code SHOW REPLICA STATUS} says, column by column.
 *
 * <p>A column that is NULL is no number and has no series. So the lag vanishes when the SQL thread
 * stops, and it reads 0 while the connection is cut and nobody has noticed. The heartbeat table
 * shows both.
 */
final class MysqlExporter implements Exporter {

  static final Metric UP = Metric.gauge("mysql_up", "Whether the MySQL server is up.");
  static final Metric READ_ONLY =
      Metric.untyped("mysql_global_variables_read_only", "Whether the server is read-only.");
  static final Metric SECONDS_BEHIND =
      Metric.untyped(
          "mysql_slave_status_seconds_behind_master",
          "Lag of the SQL thread behind the relay log. Absent while the thread is stopped.");
  static final Metric IO_RUNNING =
      Metric.untyped(
          "mysql_slave_status_slave_io_running",
          "Whether the I/O thread is connected (1) or not (0).");
  static final Metric SQL_RUNNING =
      Metric.untyped("mysql_slave_status_slave_sql_running", "Whether the SQL thread is running.");
  static final Metric SQL_DELAY =
      Metric.untyped("mysql_slave_status_sql_delay", "Configured replication delay in seconds.");

  static final Metric HEARTBEAT_NOW =
      Metric.gauge("mysql_heartbeat_now_timestamp_seconds", "Current timestamp of the server.");
  static final Metric HEARTBEAT_STORED =
      Metric.gauge(
          "mysql_heartbeat_stored_timestamp_seconds",
          "Timestamp of the latest replicated heartbeat. Its age is the end-to-end lag.");

  static final Metric LAG =
      Metric.gauge(
          "mysql_slave_lag_seconds",
          "Seconds_Behind_Source. Absent while the SQL thread is stopped; 0 during a partition.");

  /** The newest row of a table that the primary writes to every second, as pt-heartbeat does. */
  public record Heartbeat(int serverId, long writtenSeconds) {}

  private final NodeHandle handle;
  private final MachineClock clock;
  private final Function<MysqlNode, Optional<Heartbeat>> heartbeats;
  private Labels source = Labels.EMPTY;

  /**
   * @param heartbeats what a server's heartbeat table holds
   */
  public MysqlExporter(
      NodeHandle handle, MachineClock clock, Function<MysqlNode, Optional<Heartbeat>> heartbeats) {
    this.handle = handle;
    this.clock = clock;
    this.heartbeats = heartbeats;
  }

  @Override
  public void collect(MetricSink sink) {
    Page page = new Page(sink);
    page.flag(UP, handle.process() instanceof MysqlServer);
    if (handle.process() instanceof MysqlServer server) {
      collectServer(page, server.node());
    }
  }

  /** The in-house metric of the same lag. */
  static void collectLag(Page page, ReplicaStatus status) {
    if (status.secondsBehindSource() != null) {
      page.count(LAG, status.secondsBehindSource());
    }
  }

  private void collectServer(Page page, MysqlNode node) {
    page.flag(READ_ONLY, node.isReadOnly());
    heartbeats.apply(node).ifPresent(heartbeat -> collectHeartbeat(page, heartbeat));
    collectReplica(page, node);
  }

  private void collectHeartbeat(Page page, Heartbeat heartbeat) {
    Labels writer = Labels.of("server_id", Integer.toString(heartbeat.serverId()));
    page.value(HEARTBEAT_NOW, writer, clock.wallSeconds());
    page.count(HEARTBEAT_STORED, writer, heartbeat.writtenSeconds());
  }

  private void collectReplica(Page page, MysqlNode node) {
    ReplicaStatus status = node.status(clock.virtualNanos());
    if (status.source() == null) {
      return; // no replica, no rows
    }
    String name = status.source().name();
    if (!source.get("master_host").equals(name)) {
      source = Labels.of("master_host", name, "master_uuid", name);
    }
    if (status.secondsBehindSource() != null) {
      page.count(SECONDS_BEHIND, source, status.secondsBehindSource());
    }
    page.flag(IO_RUNNING, source, status.ioRunning() == IoState.YES);
    page.flag(SQL_RUNNING, source, status.sqlRunning());
    page.count(SQL_DELAY, source, node.delaySeconds());
  }
}
