package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.kernel.SimTime;
import dev.skew.world.node.MysqlServer;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.replica.SqlError;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Fills {@code replication_status}: what a check of all replicas finds. */
final class ReplicationAgent {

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

  private final RowStore rows = new RowStore(SCHEMA);
  private final List<Machine> machines;

  /**
   * @param machines by node index
   */
  ReplicationAgent(List<Machine> machines) {
    this.machines = machines;
  }

  Table table() {
    return rows;
  }

  void sample(Machine machine, long atNanos, long nowNanos) {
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
    error(status.lastIoError());
    error(status.lastSqlError());
    rows.endRow();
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
