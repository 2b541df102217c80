package dev.skew.system.mysql.server;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.Dates;
import dev.skew.world.replica.LogPosition;
import dev.skew.world.replica.ReplicaEvent;
import dev.skew.world.replica.ReplicaThread;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A server's error log, in the format and words of MySQL 8.0.33. At the default {@code
 * log_error_verbosity} it has no notes, so most administrative statements leave no line.
 */
public final class ErrorLog {

  public static final String PATH = "/var/log/mysql/error.log";

  public static final String STORED_PASSWORD =
      "Storing MySQL user name or password information in the connection metadata repository is not secure and is therefore not recommended. Please consider using the USER and PASSWORD connection options for START REPLICA; see the 'START REPLICA Syntax' in the MySQL Manual for more information.";

  private static final String STARTING = "process-starting";
  private static final Pattern FATAL = Pattern.compile("(?s)Got fatal error 1236 [^']*'(.*)'");

  private enum Message {
    START("0 [System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld %s) starting as process %s"),
    INNODB_STARTED("1 [System] [MY-013576] [InnoDB] InnoDB initialization has started."),
    INNODB_ENDED("1 [System] [MY-013577] [InnoDB] InnoDB initialization has ended."),
    RECOVERING("0 [System] [MY-010229] [Server] Starting XA crash recovery..."),
    RECOVERED("0 [System] [MY-010232] [Server] XA crash recovery finished."),
    SHUT_DOWN(
        "0 [System] [MY-010910] [Server] /usr/sbin/mysqld: Shutdown complete (mysqld %s)  Skew."),
    READY(
        "0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '%s'  socket: '/var/run/mysqld/mysqld.sock'  port: 3306  Skew."),
    OTHER("0 [ERROR] [MY-000000] [Server] %s"),
    SOURCE_CHANGED(
        "12 [System] [MY-010597] [Repl] 'CHANGE REPLICATION SOURCE TO FOR CHANNEL '' executed'. Previous state source_host='%s', source_port= 3306, source_log_file='', source_log_pos= 4, source_bind=''. New state source_host='%s', source_port= 3306, source_log_file='', source_log_pos= 4, source_bind=''."),
    CONNECTING("6 [Warning] [MY-010897] [Repl] " + STORED_PASSWORD),
    CONNECTED(
        "6 [System] [MY-014002] [Repl] Replica receiver thread for channel '': connected to source 'repl@%1$s:3306' with server_uuid=%1$s, server_id=%2$s. Starting GTID-based replication."),
    READ_FAILED(
        "6 [ERROR] [MY-010557] [Repl] Error reading packet from server for channel '': %s (server_errno=%s)"),
    RECEIVER_FAILED("6 [ERROR] [MY-%s] [Repl] Replica I/O for channel '': %s"),
    WORKER_FAILED("8 [ERROR] [MY-010584] [Repl] Replica SQL for channel '': %s"),
    COORDINATOR_STOPPED(
        "7 [Warning] [MY-010584] [Repl] Replica SQL for channel '': ... The replica coordinator and worker threads are stopped, possibly leaving data in inconsistent state. A restart should restore consistency automatically, although using non-transactional storage for data or info tables or DDL queries could lead to problems. In such cases you have to examine your data (see documentation for details). Error_code: MY-001756"),
    PURGED(
        "0 [Warning] [MY-011809] [Server] Cannot replicate to server with server_uuid='%s' because the present server has purged required binary logs. The connecting server needs to replicate the missing transactions from elsewhere, or be replaced by a new server created from a more recent backup. To prevent this error in the future, consider increasing the binary log expiration period on the present server. The missing transactions are '%s'."),
    SEMI_SYNC_TIMEOUT(
        "0 [Warning] [MY-011153] [Repl] Timeout waiting for reply of binlog (file: %s, pos: %s), semi-sync up to file %s, position %s."),
    DISK_FULL(
        "0 [ERROR] [MY-000035] [Server] Disk is full writing './%s' (OS errno 28 - No space left on device). Waiting for someone to free space... Retry in 60 secs. Message reprinted in 600 secs."),
    CLONED(
        "0 [Warning] [MY-013460] [InnoDB] Clone removing all user data for provisioning: Finished");

    private final String template;

    Message(String template) {
      this.template = template;
    }

    String with(Object... arguments) {
      return template.formatted(arguments);
    }
  }

  private final ServerConfig config;
  private long pid;

  /** Whether a process has started and not shut down. The legacy protocol records no shutdown. */
  private boolean isUnclean;

  private ErrorLog(ServerConfig config, long pid) {
    this.config = config;
    this.pid = pid;
  }

  /**
   * Renders the records of one node.
   *
   * @param lastPid the process ID of the latest process; each start takes the next one
   */
  public static String text(List<LogRecord> records, ServerConfig config, long lastPid) {
    long starts = records.stream().filter(each -> each.line().kind().equals(STARTING)).count();
    ErrorLog log = new ErrorLog(config, lastPid - starts);
    StringBuilder text = new StringBuilder();
    for (LogRecord logged : records) {
      for (String line : log.lines(logged.line())) {
        text.append(Dates.format(logged.writtenNanos(), "%FT%T.%6NZ ")).append(line).append('\n');
      }
    }
    return text.toString();
  }

  private List<String> lines(LogLine line) {
    if (line.kind().equals(STARTING)) {
      return start();
    }
    if (line.event() instanceof ShutDown) {
      isUnclean = false;
      return List.of(Message.SHUT_DOWN.with(config.versionText()));
    }
    return line.component().equals("server")
        ? List.of(Message.OTHER.with(line.message()))
        : ofReceiver(line.event());
  }

  private List<String> start() {
    List<String> lines = new ArrayList<>();
    lines.add(Message.START.with(config.versionText(), ++pid));
    lines.addAll(List.of(Message.INNODB_STARTED.with(), Message.INNODB_ENDED.with()));
    if (isUnclean) {
      lines.addAll(List.of(Message.RECOVERING.with(), Message.RECOVERED.with()));
    }
    lines.add(Message.READY.with(config.versionText()));
    isUnclean = !config.settings().legacyProtocol();
    return lines;
  }

  private static List<String> ofReceiver(TraceEvent event) {
    if (event instanceof ReplicaEvent.ThreadStarted started && started.source() != null) {
      NodeId source = started.source();
      return List.of(Message.CONNECTED.with(source, ServerConfig.serverId(source)));
    }
    if (event instanceof ReplicaEvent.SourceLost lost) {
      String reset = Message.READ_FAILED.with("Lost connection to MySQL server during query", 2013);
      return lost.isSilent()
          ? List.of(Message.CONNECTING.with())
          : List.of(reset, Message.CONNECTING.with());
    }
    if (event instanceof ReplicaEvent.ConnectFailed failed) {
      return List.of(Message.RECEIVER_FAILED.with(code(10_584), withCode(failed.error())));
    }
    if (event instanceof ReplicaEvent.ThreadStopped stopped && stopped.error().code() != 0) {
      return stopped(stopped.thread(), stopped.error());
    }
    return ofOthers(event);
  }

  private static List<String> stopped(ReplicaThread thread, SqlError error) {
    if (thread == ReplicaThread.SQL) {
      return List.of(
          error.text().startsWith("Coordinator")
              ? Message.COORDINATOR_STOPPED.with()
              : Message.WORKER_FAILED.with(withCode(error)));
    }
    String failed = Message.RECEIVER_FAILED.with(code(error.code()), withCode(error));
    Matcher fatal = FATAL.matcher(error.text());
    return fatal.matches()
        ? List.of(Message.READ_FAILED.with(fatal.group(1), 1236), failed)
        : List.of(failed);
  }

  private static List<String> ofOthers(TraceEvent event) {
    if (event instanceof ReplicaEvent.WorkerFailed failed) {
      return List.of(Message.WORKER_FAILED.with(withCode(failed.error())));
    }
    if (event instanceof ReplicaEvent.TransactionsMissing gap) {
      return List.of(Message.PURGED.with(gap.replica(), gap.missing().text()));
    }
    if (event instanceof ReplicaEvent.Followed followed) {
      return List.of(Message.SOURCE_CHANGED.with(name(followed.former()), followed.source()));
    }
    if (event instanceof ReplicaEvent.SemiSyncSwitched switched && !switched.isOn()) {
      LogPosition waited = switched.waitedFor();
      LogPosition acknowledged = switched.acknowledged();
      return List.of(
          Message.SEMI_SYNC_TIMEOUT.with(
              waited.fileName(), waited.offset(), acknowledged.fileName(), acknowledged.offset()));
    }
    if (event instanceof ReplicaEvent.DiskFull full) {
      return List.of(Message.DISK_FULL.with(full.position().fileName()));
    }
    return event instanceof ReplicaEvent.Rebuilt ? List.of(Message.CLONED.with()) : List.of();
  }

  private static String name(@Nullable NodeId node) {
    return node == null ? "" : node.name();
  }

  private static String withCode(SqlError error) {
    return error.text()
        + (error.text().endsWith(".") ? "" : ",")
        + " Error_code: MY-"
        + code(error.code());
  }

  private static String code(int number) {
    return String.format(Locale.ROOT, "%06d", number);
  }
}
