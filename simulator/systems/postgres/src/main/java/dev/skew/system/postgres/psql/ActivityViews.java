package dev.skew.system.postgres.psql;

import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Locks;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Wal;
import dev.skew.system.postgres.engine.WalSender;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rows of the views of processes, locks and transactions. */
record ActivityViews(Snapshot snapshot) {

  private Postgres server() {
    return snapshot.server();
  }

  private Connection own() {
    return snapshot.connection();
  }

  List<Row> processes() {
    List<Row> rows = new ArrayList<>();
    server().backends().all().forEach(each -> rows.add(backend(each)));
    server().senders().all().forEach(each -> rows.add(sender(each)));
    rows.add(ownSession());
    int pid = Identifiers.FIRST_AUXILIARY_PID;
    rows.add(auxiliary(pid, "checkpointer", "Activity", "CheckpointerMain"));
    rows.add(auxiliary(pid + 1, "background writer", "Activity", "BgWriterMain"));
    if (!server().isInRecovery()) {
      rows.add(auxiliary(pid + 2, "walwriter", "Activity", "WalWriterMain"));
      return rows;
    }
    Backend startup = server().replay().startup();
    if (server().replay().isPaused()) {
      rows.add(auxiliary(startup.pid(), "startup", "IPC", "RecoveryPause"));
    } else if (server().locks().blockers(startup).isEmpty()) {
      rows.add(auxiliary(startup.pid(), "startup", "Activity", "RecoveryWalStream"));
    } else {
      rows.add(auxiliary(startup.pid(), "startup", "Lock", "relation"));
    }
    if (server().receiver().pid() != 0) {
      rows.add(auxiliary(server().receiver().pid(), "walreceiver", "Activity", "WalReceiverMain"));
    }
    return rows;
  }

  private Row backend(Backend backend) {
    Row row = identity(backend.pid(), backend.role(), backend.application());
    row.put("datid", Identifiers.DATABASES.get(database(backend)))
        .put("datname", database(backend));
    row.put("backend_xid", Identifiers.xid(backend.xid()));
    row.put("backend_xmin", Identifiers.xid(backend.xmin()));
    return isHidden(backend.role())
        ? row
        : client(row, backend.pid(), backend.client().orElse(own().node()), backend.startedNanos())
            .time("xact_start", backend.transactionNanos())
            .time("query_start", backend.queryNanos())
            .time("state_change", backend.stateNanos())
            .unlessEmpty("wait_event_type", backend.waitsFor().type())
            .unlessEmpty("wait_event", backend.waitsFor().event())
            .put("state", backend.state().label())
            .put("query", backend.query())
            .put("backend_type", "client backend");
  }

  static String database(Backend backend) {
    return backend.application().equals("Patroni") ? "postgres" : Database.NAME;
  }

  private Row sender(WalSender sender) {
    Row row = identity(sender.pid(), Role.REPLICATOR, sender.standby().name());
    row.put("backend_xmin", Identifiers.xid(sender.xmin()));
    String slot = sender.slot().map(each -> " SLOT \"" + each.name() + "\"").orElse("");
    return isHidden(Role.REPLICATOR)
        ? row
        : client(row, sender.pid(), sender.standby(), sender.startedNanos())
            .time("query_start", sender.startedNanos())
            .time("state_change", sender.startedNanos())
            .put("wait_event_type", "Activity")
            .put("wait_event", "WalSenderMain")
            .put("state", "active")
            .put("query", "START_REPLICATION" + slot + " " + Wal.format(sender.startLsn()))
            .put("backend_type", "walsender");
  }

  private Row ownSession() {
    long now = own().wallNanos();
    return identity(
            own().pid(), own().role(), new Settings(snapshot.session()).show("application_name"))
        .put("datid", Identifiers.DATABASES.get(own().database()))
        .put("datname", own().database())
        .put("client_addr", own().clientAddress().orElse(null))
        .put("client_port", own().target().isSocket() ? -1 : Identifiers.clientPort(own().pid()))
        .time("backend_start", own().startedNanos())
        .time("xact_start", now)
        .time("query_start", now)
        .time("state_change", now)
        .put("state", "active")
        .put("backend_xmin", Identifiers.xid(server().nextXid()))
        .put("query", snapshot.statement().text())
        .put("backend_type", "client backend");
  }

  private Row auxiliary(int pid, String type, String waitType, String wait) {
    Row row = new Row().put("pid", pid).put("application_name", "");
    return isHidden(Role.POSTGRES)
        ? row
        : row.time("backend_start", server().startedNanos())
            .put("wait_event_type", waitType)
            .put("wait_event", wait)
            .put("query", "")
            .put("backend_type", type);
  }

  private boolean isHidden(Role role) {
    return role != own().role() && !own().canMonitor();
  }

  /** The columns of a session that every role can see. */
  static Row identity(int pid, Role role, String application) {
    return new Row()
        .put("pid", pid)
        .put("usesysid", Identifiers.of(role))
        .put("usename", role.label())
        .put("application_name", application);
  }

  Row client(Row row, int pid, NodeId client, long startedNanos) {
    return row.put("client_addr", own().addressOf(client))
        .put("client_port", Identifiers.clientPort(pid))
        .time("backend_start", startedNanos);
  }

  List<Row> locks() {
    List<Row> rows = new ArrayList<>();
    for (Locks.TableLock each : server().locks().onTable()) {
      rows.add(
          lock("relation", each.backend(), each.mode().label(), each.isGranted())
              .put("database", Identifiers.DATABASES.get(Database.NAME))
              .put("relation", Identifiers.ORDERS));
    }
    for (Backend each : server().backends().all()) {
      if (each.transactionNanos() != 0) {
        rows.add(
            lock("virtualxid", each, "ExclusiveLock", true).put("virtualxid", virtualId(each)));
      }
      if (each.xid() != 0) {
        rows.add(transactionLock(each, each, "ExclusiveLock"));
      }
      if (each.waitsFor() == Backend.Wait.ROW_LOCK) {
        server()
            .locks()
            .blockers(each)
            .forEach(holder -> rows.add(transactionLock(each, holder, "ShareLock")));
      }
    }
    for (Database.Prepared each : server().data().database().prepared().stream().toList()) {
      rows.add(
          new Row()
              .put("locktype", "transactionid")
              .put("transactionid", Identifiers.xid(each.xid()))
              .put("virtualtransaction", "-1/" + Identifiers.xid(each.xid()))
              .put("mode", "ExclusiveLock")
              .put("granted", true));
    }
    return rows;
  }

  private static Row transactionLock(Backend backend, Backend holder, String mode) {
    return lock("transactionid", backend, mode, backend.equals(holder))
        .put("transactionid", Identifiers.xid(holder.xid()));
  }

  private static Row lock(String type, Backend backend, String mode, boolean isGranted) {
    return new Row()
        .put("locktype", type)
        .put("virtualtransaction", virtualId(backend))
        .put("pid", backend.pid())
        .put("mode", mode)
        .put("granted", isGranted)
        .time("waitstart", isGranted ? 0 : backend.queryNanos());
  }

  private static String virtualId(Backend backend) {
    return backend.pid() + "/1";
  }

  /** The values of {@code pg_blocking_pids} that are not empty. */
  Map<Integer, List<Integer>> blockers() {
    Map<Integer, List<Integer>> blockers = new TreeMap<>();
    Stream.concat(server().backends().all().stream(), Stream.of(server().replay().startup()))
        .forEach(
            each ->
                blockers.put(
                    each.pid(),
                    server().locks().blockers(each).stream()
                        .flatMap(Backend::withFollowers)
                        .map(Backend::pid)
                        .toList()));
    blockers.values().removeIf(List::isEmpty);
    return blockers;
  }

  /** A standby does not list the transactions that it has replayed. */
  List<Row> prepared() {
    return server().data().database().prepared().stream()
        .filter(each -> !server().isInRecovery())
        .map(
            each ->
                new Row()
                    .put("transaction", Identifiers.xid(each.xid()))
                    .put("gid", each.gid())
                    .time("prepared", each.wallNanos())
                    .put("owner", Role.BATCH.label())
                    .put("database", Database.NAME))
        .toList();
  }
}
