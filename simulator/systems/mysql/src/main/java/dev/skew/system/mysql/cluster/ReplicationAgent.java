package dev.skew.system.mysql.cluster;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Machine;
import dev.skew.observe.table.RowStore;
import dev.skew.observe.table.Table;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.table.TableSchema;
import dev.skew.system.mysql.server.MysqlServer;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Fills {@code replication_status} with the status of each replica. */
public final class ReplicationAgent implements TableAgent {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "replication_status",
          "Status of each MySQL replica (SHOW REPLICA STATUS) and the latest commit"
              + " times on the replica and its source, one row per poll.",
          time("check_time", "poll time"),
          text("replica_region", "region of the replica"),
          text("node_id", "replica name"),
          text("source_id", "replication source"),
          number(
              "master_timestamp",
              "commit time of the latest transaction on the source, in Unix milliseconds"
                  + " on the source's clock; NULL while the source is unreachable"),
          number(
              "replica_timestamp", "source commit time of the latest transaction on the replica"),
          number("seconds_behind_source", "lag reported by the replica; NULL if unknown"),
          text("io_running", "Yes, Connecting or No"),
          flag("sql_running", "whether the SQL thread is running"),
          text("retrieved_gtid_set", "transactions received"),
          text("executed_gtid_set", "transactions executed"),
          number("last_io_errno", "last I/O thread error code; 0 if none"),
          text("last_io_error", "last I/O thread error message"),
          number("last_sql_errno", "last SQL thread error code; 0 if none"),
          text("last_sql_error", "last SQL thread error message"));

  private static final Pattern SHOW_STATUS =
      Pattern.compile("show\\s+(slave|replica)\\s+status", Pattern.CASE_INSENSITIVE);

  private final RowStore rows = new RowStore(SCHEMA);
  private final List<Machine> machines;

  /**
   * @param machines the machines, by node index
   */
  public ReplicationAgent(List<Machine> machines) {
    this.machines = machines;
  }

  @Override
  public List<Table> tables() {
    return List.of(rows);
  }

  @Override
  public void sample(Machine machine, long atNanos, long nowNanos) {
    MysqlNode replica = node(machine);
    if (replica == null || replica.source().isEmpty()) {
      return;
    }
    NodeId source = replica.source().get();
    ReplicaStatus status = replica.status(atNanos);
    rows.time(nowNanos).text(machine.region().name()).text(machine.id().name()).text(source.name());
    millis(node(machines.get(source.index())));
    millis(replica);
    Long behind = status.secondsBehindSource();
    (behind == null ? rows.none() : rows.number(behind))
        .text(status.ioRunning().label())
        .flag(status.sqlRunning())
        .text(status.retrieved().toString())
        .text(status.executed().toString());
    error(replica.view(atNanos).progress().ioError());
    error(status.lastSqlError());
    rows.endRow();
  }

  /**
   * The query for {@code SHOW REPLICA STATUS} without a connection: the last polled status of each
   * replica.
   */
  public static Optional<String> queryFor(String statement) {
    Matcher status = SHOW_STATUS.matcher(statement);
    if (!status.matches()) {
      return Optional.empty();
    }
    boolean isOld = status.group(1).equalsIgnoreCase("slave");
    String replica = isOld ? "Slave" : "Replica";
    String source = isOld ? "Master" : "Source";
    return Optional.of(
        """
        SELECT CASE io_running WHEN 'Yes' THEN 'Waiting for source to send event'
                 WHEN 'Connecting' THEN 'Connecting to source' ELSE '' END AS %1$s_IO_State,
               source_id AS %2$s_Host,
               io_running AS %1$s_IO_Running,
               CASE WHEN sql_running THEN 'Yes' ELSE 'No' END AS %1$s_SQL_Running,
               last_sql_errno AS Last_Errno,
               coalesce(last_sql_error, '') AS Last_Error,
               seconds_behind_source AS Seconds_Behind_%2$s,
               last_io_errno AS Last_IO_Errno,
               coalesce(last_io_error, '') AS Last_IO_Error,
               last_sql_errno AS Last_SQL_Errno,
               coalesce(last_sql_error, '') AS Last_SQL_Error,
               retrieved_gtid_set AS Retrieved_Gtid_Set,
               executed_gtid_set AS Executed_Gtid_Set,
               node_id AS %1$s_Host
        FROM replication_status
        WHERE check_time = (SELECT max(check_time) FROM replication_status)
        ORDER BY node_id\
        """
            .formatted(replica, source));
  }

  private static @Nullable MysqlNode node(Machine machine) {
    return machine.answers() && machine.process() instanceof MysqlServer server
        ? server.node()
        : null;
  }

  private void millis(@Nullable MysqlNode node) {
    OptionalLong newest = node == null ? OptionalLong.empty() : node.newestCommitWallNanos();
    if (newest.isPresent()) {
      rows.number(Math.floorDiv(newest.getAsLong(), SimTime.MILLISECOND));
    } else {
      rows.none();
    }
  }

  private void error(SqlError error) {
    rows.number(error.code()).text(error.code() == 0 ? null : error.text());
  }
}
