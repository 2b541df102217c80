package dev.skew.system.mysql.status;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.rehearse.shell.Dates;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.system.mysql.server.ServerReport;
import dev.skew.world.replica.GtidSet;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.ServerThread;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The row of {@code SHOW REPLICA STATUS}. The exporter names its metrics after the columns. */
public final class ReplicaColumns {

  /** The header of a relay log file is this much longer than that of a binary log file. */
  private static final long RELAY_HEADER_BYTES = 210;

  public static final long RETRY_COUNT = 86_400;

  /** The position of a log that has not been read. */
  private static final long START = 4;

  /** The columns of {@code SHOW REPLICA STATUS}, which the exporter reads from MySQL 8.4 on. */
  public static final List<StatusField> CURRENT = columns();

  /** The columns of {@code SHOW SLAVE STATUS}. */
  public static final List<StatusField> LEGACY =
      CURRENT.stream().map(ReplicaColumns::legacy).toList();

  /** The columns of {@link #CURRENT} whose names differ from the legacy ones. */
  static final List<StatusField> RENAMED =
      CURRENT.stream().filter(each -> !legacyName(each.name()).equals(each.name())).toList();

  private ReplicaColumns() {}

  private static List<StatusField> columns() {
    Map<String, StatusField> computed =
        Stream.of(positions(), threads(), identity(), details())
            .flatMap(List::stream)
            .collect(Collectors.toMap(StatusField::name, each -> each)); // never iterated
    return BundledText.lines(ReplicaColumns.class, "replica-status.txt").stream()
        .map(line -> line.split("=", 2))
        .map(
            parts ->
                parts.length == 1
                    ? Objects.requireNonNull(computed.get(parts[0]), parts[0])
                    : StatusField.text(parts[0], r -> parts[1]))
        .toList();
  }

  private static List<StatusField> positions() {
    return List.of(
        StatusField.text("Replica_IO_State", r -> text(r.progress().receiver())),
        StatusField.text("Source_Host", r -> source(r.status()).name()),
        StatusField.text("Source_User", r -> r.view().channel().user()),
        of("Source_Port", "Port of the source.", r -> 3306),
        of(
            "Connect_Retry",
            "Seconds between attempts to connect.",
            r -> r.view().channel().retryNanos() / SimTime.SECOND),
        StatusField.text("Source_Log_File", r -> r.progress().read().fileName()),
        of(
            "Read_Source_Log_Pos",
            "Offset in the source's binary log that the I/O thread has read.",
            ReplicaColumns::readOffset),
        StatusField.text("Relay_Source_Log_File", r -> r.progress().executed().fileName()));
  }

  private static List<StatusField> threads() {
    return List.of(
        of(
            "Replica_IO_Running",
            "Whether the I/O thread is connected (1) or not (0).",
            r -> r.status().ioRunning().label()),
        of(
            "Replica_SQL_Running",
            "Whether the SQL thread is running.",
            r -> r.status().sqlRunning() ? "Yes" : "No"),
        of("Last_Errno", "Last error of the SQL thread.", r -> r.status().lastSqlError().code()),
        StatusField.text("Last_Error", r -> r.status().lastSqlError().text()),
        of(
            "Exec_Source_Log_Pos",
            "Offset in the source's binary log that the SQL thread has executed.",
            r -> r.progress().executed().offset()),
        of(
            "Relay_Log_Space",
            "Bytes of relay log that are not yet applied.",
            r -> r.progress().relayBytes()),
        of(
            "Seconds_Behind_Source",
            "Lag of the SQL thread behind the relay log. Absent while the thread is stopped.",
            r -> r.status().secondsBehindSource()),
        of("Last_IO_Errno", "Last error of the I/O thread.", r -> r.progress().ioError().code()),
        StatusField.text("Last_IO_Error", r -> r.progress().ioError().text()),
        of(
            "Last_SQL_Errno",
            "Last error of the SQL thread.",
            r -> r.status().lastSqlError().code()),
        StatusField.text("Last_SQL_Error", r -> r.status().lastSqlError().text()));
  }

  private static List<StatusField> identity() {
    return List.of(
        of(
            "Source_Server_Id",
            "Server ID of the source; 0 until the first connection.",
            r -> r.progress().hasConnected() ? ServerConfig.serverId(source(r.status())) : 0),
        StatusField.text(
            "Source_UUID", r -> r.progress().hasConnected() ? source(r.status()).name() : ""),
        of("SQL_Delay", "Configured replication delay in seconds.", r -> r.node().delaySeconds()),
        remainingDelay(),
        StatusField.text("Replica_SQL_Running_State", ReplicaColumns::applierState),
        StatusField.text("Retrieved_Gtid_Set", r -> text(r.view().received())),
        StatusField.text("Executed_Gtid_Set", r -> text(r.status().executed())),
        of(
            "Auto_Position",
            "Whether GTID auto-positioning is used.",
            r -> r.view().channel().autoPosition() ? 1 : 0));
  }

  /** Relay log files are not simulated, so their names and positions follow the source's log. */
  private static List<StatusField> details() {
    return List.of(
        StatusField.text(
            "Relay_Log_File",
            r -> String.format(Locale.ROOT, "relay-bin.%06d", r.progress().executed().file() + 1)),
        StatusField.text("Relay_Log_Pos", r -> relayOffset(r.progress().executed())),
        StatusField.text("Source_SSL_Allowed", r -> r.view().channel().usesTls() ? "Yes" : "No"),
        StatusField.text("Source_Retry_Count", r -> RETRY_COUNT),
        StatusField.text(
            "Last_IO_Error_Timestamp",
            r -> timestamp(r.progress().ioError(), r.view().ioErrorWallNanos())),
        StatusField.text(
            "Last_SQL_Error_Timestamp",
            r -> timestamp(r.status().lastSqlError(), r.view().sqlErrorWallNanos())),
        StatusField.text("Get_Source_public_key", r -> r.view().channel().getsPublicKey() ? 1 : 0));
  }

  private static long readOffset(ServerReport server) {
    long offset = server.progress().read().offset();
    return server.config().settings().legacyProtocol() ? offset : Math.max(START, offset);
  }

  private static long relayOffset(LogPosition executed) {
    return executed.file() == 0 ? START : executed.offset() + RELAY_HEADER_BYTES;
  }

  private static String timestamp(SqlError error, long wallNanos) {
    return error.code() == 0 ? "" : Dates.format(wallNanos, "%y%m%d %T");
  }

  private static String applierState(ServerReport server) {
    ServerThread.State state = server.progress().applier();
    return state != null && ProcessList.hasBackgroundThreads(server)
        ? ProcessList.coordinator(state)
        : text(state);
  }

  /** MySQL prints the transactions of each server on a line of their own. */
  public static String text(GtidSet set) {
    return set.text().replace(",", ",\n");
  }

  private static NodeId source(ReplicaStatus status) {
    return Objects.requireNonNull(status.source(), "only a replica has a status");
  }

  /** The only numeric column that a healthy replica leaves NULL. */
  public static StatusField remainingDelay() {
    return of(
        "SQL_Remaining_Delay",
        "Seconds until the next transaction is old enough. Absent unless one waits.",
        report -> {
          Long nanos = report.progress().remainingDelayNanos();
          return nanos == null ? null : (nanos - 1) / SimTime.SECOND + 1;
        });
  }

  private static String text(ServerThread.@Nullable State state) {
    return state == null ? "" : state.text();
  }

  private static StatusField of(
      String name, String help, Function<ServerReport, @Nullable Object> value) {
    Metric metric = Metric.untyped("mysql_slave_status_" + name.toLowerCase(Locale.ROOT), help);
    return new StatusField(name, metric, Labels.EMPTY, value);
  }

  private static StatusField legacy(StatusField column) {
    String name = legacyName(column.name());
    Metric metric = column.metric();
    return metric == null
        ? StatusField.text(name, column.value())
        : of(name, metric.help(), column.value());
  }

  private static String legacyName(String name) {
    return name.replace("Replica_", "Slave_")
        .replace("Get_Source", "Get_master")
        .replace("Source", "Master");
  }
}
