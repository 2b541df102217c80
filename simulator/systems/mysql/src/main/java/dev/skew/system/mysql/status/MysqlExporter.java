package dev.skew.system.mysql.status;

import dev.skew.observe.exporter.LabelsCache;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ServerView;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mysqld_exporter sidecar with the collectors {@code global_status}, {@code global_variables},
 * {@code slave_status}, {@code binlog_size}, {@code heartbeat} and {@code info_schema.processlist}.
 *
 * <p>It connects for each scrape without administrative privileges, so it reports only {@code
 * mysql_up 0} for a server that is down, paused or out of connections.
 *
 * <p>A NULL column has no series, so the lag is absent while the SQL thread is stopped; it reads 0
 * during an undetected partition. The heartbeat table reveals both cases.
 */
public final class MysqlExporter implements Exporter {

  private static final Metric UP =
      Metric.gauge("mysql_up", "Whether the exporter can connect to the server and query it.");
  private static final Metric VERSION =
      Metric.gauge("mysql_version_info", "Version of the server.");
  private static final Metric BINLOG_SIZE =
      Metric.gauge("mysql_binlog_size_bytes", "Total size of the binary log files.");
  private static final Metric BINLOG_FILES =
      Metric.gauge("mysql_binlog_files", "Number of binary log files.");
  private static final Metric BINLOG_NUMBER =
      Metric.gauge("mysql_binlog_file_number", "Number of the current binary log file.");

  private static final Metric HEARTBEAT_NOW =
      Metric.clock("mysql_heartbeat_now_timestamp_seconds", "Current timestamp of the server.");
  private static final Metric HEARTBEAT_STORED =
      Metric.clock(
          "mysql_heartbeat_stored_timestamp_seconds",
          "Timestamp of the latest heartbeat of a writer. That of a former primary keeps aging.");

  private static final Metric LAG =
      Metric.gauge(
          "mysql_slave_lag_seconds",
          "Seconds_Behind_Source. Absent while the SQL thread is stopped; 0 during a partition.");

  /** The newest row of a table that the primary writes to every second, as pt-heartbeat does. */
  public record Heartbeat(int serverId, long writtenSeconds) {}

  private final NodeHandle handle;
  private final MachineClock clock;
  private final Function<MysqlNode, Optional<Heartbeat>> heartbeats;
  private final ProcessListCollector processList = new ProcessListCollector();
  private final LabelsCache<String> sources = new LabelsCache<>(MysqlExporter::ofSource);
  private final LabelsCache<Integer> writers =
      new LabelsCache<>(id -> Labels.of("server_id", id.toString()));
  private final LabelsCache<ServerConfig> versions = new LabelsCache<>(MysqlExporter::ofVersion);

  /**
   * @param heartbeats the estimate for a server that has no heartbeat table
   */
  public MysqlExporter(
      NodeHandle handle, MachineClock clock, Function<MysqlNode, Optional<Heartbeat>> heartbeats) {
    this.handle = handle;
    this.clock = clock;
    this.heartbeats = heartbeats;
  }

  @Override
  public void collect(MetricSink sink) {
    MetricWriter page = new MetricWriter(sink);
    MysqlServer server = connect(handle, clock);
    page.flag(UP, server != null);
    if (server != null) {
      collectServer(page, server.report());
    }
  }

  /** The in-house metric of the replication lag. */
  public static Exporter lagExporter(NodeHandle handle, MachineClock clock) {
    return sink -> {
      MysqlServer server = connect(handle, clock);
      Long lag =
          server == null ? null : server.node().status(clock.virtualNanos()).secondsBehindSource();
      if (lag != null) {
        new MetricWriter(sink).count(LAG, lag);
      }
    };
  }

  private static @Nullable MysqlServer connect(NodeHandle handle, MachineClock clock) {
    return handle.process() instanceof MysqlServer server
            && !handle.isPaused()
            && !server.node().view(clock.virtualNanos()).isOutOfConnections()
        ? server
        : null;
  }

  private void collectServer(MetricWriter page, ServerReport report) {
    page.count(VERSION, versions.of(report.config()), 1);
    GlobalStatus.FIELDS.of(report).forEach(each -> each.collect(page, report));
    GlobalVariables.FIELDS.of(report).forEach(each -> each.collect(page, report));
    ServerView view = report.view();
    if (!FullDisk.blocksLog(report)) {
      page.count(BINLOG_SIZE, view.logBytes());
      page.count(BINLOG_FILES, view.logFileCount());
      page.count(BINLOG_NUMBER, view.logPosition().file());
    }
    if (HeartbeatTable.exists(report)) {
      view.heartbeats().forEach((id, nanos) -> collectHeartbeat(page, id, nanos / 1000 / 1e6));
    } else {
      heartbeats
          .apply(report.node())
          .ifPresent(row -> collectHeartbeat(page, row.serverId(), (double) row.writtenSeconds()));
    }
    NodeId source = report.status().source();
    if (source != null) {
      Labels labels = sources.of(source.name());
      replicaColumns(report.config()).forEach(each -> each.collect(page, report, labels));
    }
    // Its query needs a temporary table on disk.
    if (!FullDisk.blocksLog(report)) {
      processList.collect(page, ProcessList.of(report));
    }
  }

  private void collectHeartbeat(MetricWriter page, int serverId, double writtenSeconds) {
    Labels writer = writers.of(serverId);
    page.value(HEARTBEAT_NOW, writer, clock.wallSeconds());
    page.value(HEARTBEAT_STORED, writer, writtenSeconds);
  }

  private static Stream<StatusField> replicaColumns(ServerConfig config) {
    if (!config.isAtLeast84()) {
      return ReplicaColumns.LEGACY.stream();
    }
    return config.settings().legacyMetricNames()
        ? Stream.concat(ReplicaColumns.LEGACY.stream(), ReplicaColumns.RENAMED.stream())
        : ReplicaColumns.CURRENT.stream();
  }

  /** The series that need MySQL 8.4 or a plugin. */
  public static List<Labels> optionalSeries(String source) {
    Stream<Labels> ofPlugins =
        Stream.concat(GlobalStatus.FIELDS.ofPlugins(), GlobalVariables.FIELDS.ofPlugins())
            .flatMap(each -> Stream.ofNullable(each.metric()))
            .map(metric -> Labels.of(Labels.NAME, metric.name()));
    return Stream.concat(series(ReplicaColumns.RENAMED.stream(), source).stream(), ofPlugins)
        .toList();
  }

  /** The series of some columns on a replica of a source. */
  public static List<Labels> series(Stream<StatusField> columns, String source) {
    return columns
        .flatMap(each -> Stream.ofNullable(each.metric()))
        .map(metric -> ofSource(source).with(Labels.NAME, metric.name()))
        .toList();
  }

  private static Labels ofSource(String name) {
    return Labels.of("master_host", name, "master_uuid", name);
  }

  private static Labels ofVersion(ServerConfig config) {
    String version = config.versionText();
    return Labels.of("version", version, "innodb_version", version, "version_comment", "Skew");
  }
}
