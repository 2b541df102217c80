package dev.skew.system.mysql.fault;

import static dev.skew.system.mysql.fault.ServerFaults.action;
import static dev.skew.system.mysql.fault.ServerFaults.command;
import static dev.skew.system.mysql.fault.ServerFaults.errorIf;
import static dev.skew.system.mysql.fault.ServerFaults.refuse;
import static dev.skew.system.mysql.fault.ServerFaults.send;
import static dev.skew.system.mysql.fault.ServerFaults.sendCommand;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.cluster.FaultCauseTracker.Cause;
import dev.skew.system.mysql.cluster.MysqlDeployment;
import dev.skew.system.mysql.fault.ServerFault.AlterTable;
import dev.skew.system.mysql.fault.ServerFault.CommitEmpty;
import dev.skew.system.mysql.fault.ServerFault.DeleteHeartbeat;
import dev.skew.system.mysql.fault.ServerFault.Write;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.system.mysql.server.ServerConfig;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.replica.AdminStatement;
import dev.skew.world.replica.AdminStatement.Verb;
import dev.skew.world.replica.Gtid;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ServerOrder;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The commands that change a server's tables outside the workloads, and the faults they cause. */
public final class DataFaults {

  public record MetadataLock() implements ServerFault {}

  /**
   * A write on a replica.
   *
   * @param key empty for that of the first row
   */
  public record ErrantWrite(Verb verb, String key, String value, boolean isLogged)
      implements ServerFault {}

  private static final Flag<Verb> OPERATION = Flag.choice("op", Verb.values(), null, "statement");
  private static final Flag<Verb> ERRANT_OPERATION = OPERATION.withDefault(Verb.DELETE);
  private static final Flag<String> KEY = word("key", "primary key of the row").withDefault(null);
  private static final Flag<String> ERRANT_KEY =
      word("key", "primary key of the row (default: that of the first row)");
  private static final Flag<String> VALUE = word("value", "new value of the row");
  private static final Flag<Boolean> NO_BINLOG =
      Flag.toggle("no-binlog", "do not log the change (sql_log_bin = 0)");
  private static final Flag<Integer> SERVER_ID =
      Flag.count("server-id", null, "server_id of the row");
  private static final Flag<Boolean> OTHERS =
      Flag.toggle("others", "delete the rows of all other servers instead");
  private static final Flag<Gtid> GTID =
      new Flag<>("gtid", "GTID", DataFaults::gtid, Gtid::toString, null, "such as mysql-0:42");
  private static final Flag<Duration> LOCK_WAIT =
      Flag.duration(
          "lock-wait-timeout",
          Duration.ZERO,
          "lock_wait_timeout of the session; 0s for the global one");

  public static final List<FaultType<?>> ALL =
      List.of(
          command("metadata-lock", MetadataLock.class)
              .makeRecord("leave a transaction open, and run ALTER TABLE on the primary")
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseMetadataLock)
              .apply(DataFaults::blockTable)
              .undo(active -> sendCommand(active, new ServerOrder.EndTransaction()))
              .byApplication()
              .search(SearchEntry.onEachNode("metadata lock", ServerConfig.ROLE, "")),
          action("errant-write", ErrantWrite.class)
              .with(ERRANT_OPERATION, ErrantWrite::verb)
              .with(ERRANT_KEY, ErrantWrite::key)
              .with(VALUE, ErrantWrite::value)
              .with(NO_BINLOG, write -> !write.isLogged())
              .make(
                  "change a row on a replica, despite super_read_only",
                  args ->
                      new ErrantWrite(
                          args.get(ERRANT_OPERATION),
                          args.get(ERRANT_KEY),
                          args.get(VALUE),
                          !args.get(NO_BINLOG)))
              .phrase(
                  "{op} the row[ {key}] directly on a replica[, with the value {value}]"
                      + "[{no-binlog}, without logging it]")
              .select(MysqlFaults::select)
              .refuse(
                  active -> MysqlFaults.refuse(active, node -> refuseErrant(active.fault(), node)))
              .apply(DataFaults::writeErrant),
          action("write", Write.class)
              .with(OPERATION, Write::verb)
              .with(KEY, Write::key)
              .with(VALUE, Write::value)
              .with(NO_BINLOG, write -> !write.isLogged())
              .make(
                  "change a row of app.kv as the administrator",
                  args ->
                      new Write(
                          args.get(OPERATION),
                          args.get(KEY),
                          args.get(VALUE),
                          !args.get(NO_BINLOG)))
              .phrase(
                  "{op} the row[ {key}] as the administrator[, with the value {value}]"
                      + "[{no-binlog}, without logging it]")
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(DataFaults::write),
          action("delete-heartbeat", DeleteHeartbeat.class)
              .with(SERVER_ID, DeleteHeartbeat::serverId)
              .with(OTHERS, DeleteHeartbeat::isOthers)
              .with(NO_BINLOG, delete -> !delete.isLogged())
              .make(
                  "delete the heartbeat row of a former primary",
                  args ->
                      new DeleteHeartbeat(
                          args.get(SERVER_ID), args.get(OTHERS), !args.get(NO_BINLOG)))
              .phrase(
                  "delete the heartbeat row[ of the server {server-id}]"
                      + "[{no-binlog}, without logging it]")
              .phraseIf(
                  "--others",
                  "delete the heartbeat rows of all other servers[ than {server-id}]"
                      + "[{no-binlog}, without logging it]")
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(execute(DeleteHeartbeat::statement)),
          action("commit-empty", CommitEmpty.class)
              .with(GTID, CommitEmpty::gtid)
              .makeRecord("commit an empty transaction, so that a GTID is skipped (gtid_next)")
              .phrase("skip the transaction {gtid}")
              .select(ServerFaults::select)
              .validate((empty, scope) -> SourceFaults.checkServer(empty.gtid().server(), scope))
              .refuse(ServerFaults::refuseIfDown)
              .apply(execute(empty -> new AdminStatement.CommitEmpty(empty.gtid()))),
          action("alter-table", AlterTable.class)
              .with(LOCK_WAIT, AlterTable::lockWait)
              .makeRecord("start an instant ALTER TABLE, which waits for open transactions")
              .phrase(
                  "start an ALTER TABLE that waits for open transactions"
                      + "[, for at most {lock-wait-timeout}]")
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(execute(alter -> new AdminStatement.AlterTable(alter.lockWait().toNanos()))));

  private DataFaults() {}

  private static Flag<String> word(String name, String help) {
    return new Flag<>(name, "TEXT", DataFaults::word, text -> text, "", help);
  }

  private static String word(String text) {
    if (!text.matches("[A-Za-z0-9._:/-]{1,64}")) {
      throw new IllegalArgumentException(
          "must be 1 to 64 letters, digits or characters of ._:/-, got " + text);
    }
    return text;
  }

  private static Gtid gtid(String text) {
    if (!text.matches("[\\w.-]{1,63}:[1-9]\\d{0,14}")) {
      throw new IllegalArgumentException("must be one GTID such as mysql-0:42, got " + text);
    }
    int colon = text.indexOf(':');
    return new Gtid(text.substring(0, colon), Long.parseLong(text.substring(colon + 1)));
  }

  private static Optional<Reason> refuseIfReadOnly(ActiveFault<?> active) {
    return refuse(
        active, (node, view) -> errorIf(view.isSuperReadOnly(), SourceFaults.SUPER_READ_ONLY));
  }

  private static void write(ActiveFault<Write> active) {
    active
        .get(Cluster.class)
        .console()
        .onKeyWritten(active.get(MysqlDeployment.class).system().name(), active.fault().key());
    execute(Write::statement).accept(active);
  }

  private static <F extends Fault> Consumer<ActiveFault<F>> execute(
      Function<F, AdminStatement> statement) {
    return send(statement.andThen(ServerOrder.Execute::new));
  }

  private static Optional<Reason> refuseMetadataLock(ActiveFault<?> active) {
    ReplicationObservation servers = active.get(MysqlDeployment.class).servers();
    return servers.writable().contains(servers.primary())
        ? refuse(active, (node, view) -> ServerFaults.refuseTransaction(active, node, view))
        : Optional.of(MysqlReason.PRIMARY_UNAVAILABLE.with(servers.primary().name()));
  }

  /** On a replica, the applier waits once the statement has been replicated. */
  private static void blockTable(ActiveFault<MetadataLock> active) {
    MysqlDeployment mysql = active.get(MysqlDeployment.class);
    mysql.causes().watch(Cause.METADATA_LOCK, active);
    sendCommand(active, new ServerOrder.BeginTransaction(0));
    active
        .get(Cluster.class)
        .deliverLocally(
            mysql.servers().primary(), new ServerOrder.Execute(new AdminStatement.AlterTable(0)));
  }

  /** A fault that would change nothing is refused. */
  private static Optional<Reason> refuseErrant(ErrantWrite write, MysqlNode node) {
    String key = keyOf(write, node);
    boolean exists = node.rows().containsKey(key);
    if (write.verb() == Verb.INSERT && exists) {
      return Optional.of(MysqlReason.ROW_EXISTS.with(node.self().name(), key));
    }
    if (write.verb() != Verb.DELETE && write.value().equals(node.rows().get(key))) {
      return Optional.of(MysqlReason.ROW_UNCHANGED.with(node.self().name(), key));
    }
    boolean needsRow = key.isEmpty() || write.verb() == Verb.UPDATE || write.verb() == Verb.DELETE;
    return needsRow && !exists
        ? Optional.of(MysqlReason.NO_SUCH_ROW.with(node.self().name()))
        : MysqlAdmin.requireReplica(node);
  }

  private static String keyOf(ErrantWrite write, MysqlNode node) {
    return write.key().isEmpty()
        ? node.rows().keySet().stream().findFirst().orElse("")
        : write.key();
  }

  private static void writeErrant(ActiveFault<ErrantWrite> active) {
    ErrantWrite write = active.fault();
    for (NodeId id : active.nodes()) {
      MysqlNode node = Objects.requireNonNull(active.get(MysqlDeployment.class).servers().node(id));
      AdminStatement statement =
          new AdminStatement.Write(
              write.verb(), keyOf(write, node), write.value(), write.isLogged(), true);
      active.get(Cluster.class).deliverLocally(id, new ServerOrder.Execute(statement));
    }
  }
}
