package dev.skew.system.mysql;

import dev.skew.rehearse.scenario.DistributionTable;
import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.ReplicationSettings;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Values;
import java.time.Duration;

/** The fields of {@code replication}. */
final class ReplicationTable {

  private static final Shape<Duration> TIMER =
      Scalars.duration(Duration.ofMillis(1), Duration.ofDays(1));

  private static final Field<ReplicationSettings, Duration> HEARTBEAT =
      Field.of(
          "heartbeat",
          TIMER,
          ReplicationSettings::heartbeat,
          "Heartbeat interval of an idle source (SOURCE_HEARTBEAT_PERIOD).");
  private static final Field<ReplicationSettings, Duration> NET_TIMEOUT =
      Field.of(
          "netTimeout",
          TIMER,
          ReplicationSettings::netTimeout,
          "Idle time before a replica reconnects (replica_net_timeout).");

  static final ObjectShape<ReplicationSettings> REPLICATION =
      ObjectShape.of(
              "replication",
              ReplicationSettings.DEFAULT,
              "MySQL replication. The first server starts as the primary.")
          .field(
              "applyTime",
              DistributionTable.DISTRIBUTION,
              ReplicationSettings::applyTime,
              "Time to apply a transaction on a replica, excluding log sync.")
          .field(
              "throttle",
              Scalars.duration(Duration.ZERO, Duration.ofDays(1)),
              ReplicationSettings::throttle,
              "Replication delay (SOURCE_DELAY).")
          .field(
              "retention",
              Scalars.duration(Duration.ofSeconds(1), Duration.ofDays(365)),
              ReplicationSettings::retention,
              "Binary log retention, enforced at rotation (binlog_expire_logs_seconds).")
          .field(
              "fileSize",
              Scalars.size(4_096, 1L << 30),
              ReplicationSettings::fileBytes,
              "Binary log rotation size (max_binlog_size).")
          .field(
              "autoPosition",
              Scalars.BOOLEAN,
              ReplicationSettings::autoPosition,
              "Use GTID auto-positioning instead of file and position.")
          .with(HEARTBEAT, NET_TIMEOUT)
          .field(
              "connectRetry",
              TIMER,
              ReplicationSettings::connectRetry,
              "Interval between connection attempts (SOURCE_CONNECT_RETRY).")
          .field(
              "takeoverTimeout",
              TIMER,
              ReplicationSettings::takeoverTimeout,
              "Timeout for each wait in a promotion, after which it rolls back"
                  + " (dba.gtidWaitTimeout).")
          .check(ReplicationTable::checkHeartbeat, HEARTBEAT, NET_TIMEOUT)
          .makeRecord();

  private ReplicationTable() {}

  private static void checkHeartbeat(Values values) {
    if (values.get(HEARTBEAT).compareTo(values.get(NET_TIMEOUT)) >= 0) {
      values.reject(
          HEARTBEAT,
          "must be shorter than netTimeout, "
              + NET_TIMEOUT.shape().write(values.get(NET_TIMEOUT))
              + "; MySQL defaults to half of it");
    }
  }
}
