package dev.skew.system.mysql;

import static dev.skew.system.mysql.ServerFaults.command;
import static dev.skew.system.mysql.ServerFaults.errorIf;
import static dev.skew.system.mysql.ServerFaults.order;
import static dev.skew.system.mysql.ServerFaults.refuse;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.mysql.ServerFault.AlterTable;
import dev.skew.system.mysql.ServerFault.CommitEmpty;
import dev.skew.system.mysql.ServerFault.DeleteHeartbeat;
import dev.skew.system.mysql.ServerFault.ErrantWrite;
import dev.skew.system.mysql.ServerFault.MetadataLock;
import dev.skew.system.mysql.ServerFault.Write;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultClass;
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

/** The commands that change a server's tables outside the workloads, and the faults they cause. */
final class DataFaults {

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

  private static final FaultClass METADATA_LOCK =
      new FaultClass(
          106,
          "metadata-lock",
          "look for threads that wait for a table metadata lock (SHOW PROCESSLIST)",
          List.of("MysqlConnectionsNearLimit", "MysqlUnreachable"),
          "alter-table",
          "blocked-ddl");
  static final FaultClass ERRANT_WRITE =
      new FaultClass(
          95,
          "errant-write",
          "compare gtid_executed and the last SQL error of each replica (SHOW REPLICA STATUS)",
          List.of("ReplicationStopped"),
          "errant-transaction",
          "duplicate-key",
          "divergence");

  static final List<FaultType<?>> ALL =
      List.of(
          command("metadata-lock", MetadataLock.class)
              .make(
                  "leave a transaction open, and run ALTER TABLE on the primary",
                  args -> new MetadataLock())
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseMetadataLock)
              .apply(DataFaults::blockTable)
              .undo(act -> order(act, new ServerOrder.EndTransaction()))
              .byApplication()
              .drill(METADATA_LOCK)
              .search(SearchEntry.onEachNode("metadata lock", MysqlSystem.ROLE, "")),
          command("errant-write", ErrantWrite.class)
              .atOnce()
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
              .select(MysqlFaults::select)
              .refuse(act -> MysqlFaults.refuse(act, node -> refuseErrant(act.fault(), node)))
              .apply(DataFaults::writeErrant)
              .drill(ERRANT_WRITE),
          command("write", Write.class)
              .atOnce()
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
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(act -> execute(act, act.fault().statement())),
          command("delete-heartbeat", DeleteHeartbeat.class)
              .atOnce()
              .with(SERVER_ID, DeleteHeartbeat::serverId)
              .with(OTHERS, DeleteHeartbeat::isOthers)
              .with(NO_BINLOG, delete -> !delete.isLogged())
              .make(
                  "delete the heartbeat row of a former primary",
                  args ->
                      new DeleteHeartbeat(
                          args.get(SERVER_ID), args.get(OTHERS), !args.get(NO_BINLOG)))
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(act -> execute(act, act.fault().statement())),
          command("commit-empty", CommitEmpty.class)
              .atOnce()
              .with(GTID, CommitEmpty::gtid)
              .make(
                  "commit an empty transaction, so that a GTID is skipped (gtid_next)",
                  args -> new CommitEmpty(args.get(GTID)))
              .select(ServerFaults::select)
              .validate((empty, scope) -> SourceFaults.checkServer(empty.gtid().server(), scope))
              .refuse(ServerFaults::refuseIfDown)
              .apply(act -> execute(act, new AdminStatement.CommitEmpty(act.fault().gtid()))),
          command("alter-table", AlterTable.class)
              .atOnce()
              .with(LOCK_WAIT, AlterTable::lockWait)
              .make(
                  "start an instant ALTER TABLE, which waits for open transactions",
                  args -> new AlterTable(args.get(LOCK_WAIT)))
              .select(ServerFaults::select)
              .refuse(DataFaults::refuseIfReadOnly)
              .apply(
                  act ->
                      execute(
                          act, new AdminStatement.AlterTable(act.fault().lockWait().toNanos()))));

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

  private static Optional<Reason> refuseIfReadOnly(ActiveFault<?> act) {
    return refuse(
        act, (node, view) -> errorIf(view.isSuperReadOnly(), SourceFaults.SUPER_READ_ONLY));
  }

  private static void execute(ActiveFault<?> act, AdminStatement statement) {
    order(act, new ServerOrder.Execute(statement));
  }

  private static Optional<Reason> refuseMetadataLock(ActiveFault<?> act) {
    ReplicationObservation servers = act.get(MysqlDeployment.class).servers();
    return servers.writable().contains(servers.primary())
        ? refuse(act, (node, view) -> ServerFaults.refuseTransaction(act, node, view))
        : Optional.of(MysqlReason.PRIMARY_UNAVAILABLE.with(servers.primary().name()));
  }

  /** On a replica it is the applier that waits, once the statement has been replicated. */
  private static void blockTable(ActiveFault<MetadataLock> act) {
    MysqlDeployment mysql = act.get(MysqlDeployment.class);
    mysql.causes().watch(act);
    order(act, new ServerOrder.BeginTransaction(0));
    act.get(Cluster.class)
        .deliverLocally(
            mysql.servers().primary(), new ServerOrder.Execute(new AdminStatement.AlterTable(0)));
  }

  /** A fault that would change nothing is refused. */
  private static Optional<Reason> refuseErrant(ErrantWrite write, MysqlNode node) {
    String key = keyOf(write, node);
    boolean isThere = node.rows().containsKey(key);
    if (write.verb() == Verb.INSERT && isThere) {
      return Optional.of(MysqlReason.ROW_EXISTS.with(node.self().name(), key));
    }
    if (write.verb() != Verb.DELETE && write.value().equals(node.rows().get(key))) {
      return Optional.of(MysqlReason.ROW_UNCHANGED.with(node.self().name(), key));
    }
    boolean needsRow = key.isEmpty() || write.verb() == Verb.UPDATE || write.verb() == Verb.DELETE;
    return needsRow && !isThere
        ? Optional.of(MysqlReason.NO_SUCH_ROW.with(node.self().name()))
        : MysqlAdmin.requireReplica(node);
  }

  private static String keyOf(ErrantWrite write, MysqlNode node) {
    return write.key().isEmpty()
        ? node.rows().keySet().stream().findFirst().orElse("")
        : write.key();
  }

  private static void writeErrant(ActiveFault<ErrantWrite> act) {
    ErrantWrite write = act.fault();
    for (NodeId id : act.nodes()) {
      MysqlNode node = Objects.requireNonNull(act.get(MysqlDeployment.class).servers().node(id));
      AdminStatement statement =
          new AdminStatement.Write(
              write.verb(), keyOf(write, node), write.value(), write.isLogged(), true);
      act.get(Cluster.class).deliverLocally(id, new ServerOrder.Execute(statement));
    }
  }
}
