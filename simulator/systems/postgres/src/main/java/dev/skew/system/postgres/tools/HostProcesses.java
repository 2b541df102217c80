package dev.skew.system.postgres.tools;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.UnitProcess;
import dev.skew.rehearse.shell.UnitProcess.State;
import dev.skew.system.postgres.engine.Backend;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Wal;
import dev.skew.system.postgres.engine.WalSender;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.fault.ProcessFaults;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The processes of a database host. Of PostgreSQL's children, only those with a session are
 * simulated.
 */
record HostProcesses(Site site, NodeId node) {
  /** PgBouncer starts with the server's unit, so its PID follows that of the unit. */
  static final int POOLER_PID_OFFSET = 1_000;

  private static final String USER = "postgres";
  private static final String TITLE = "postgres: " + ClusterState.SCOPE + ": ";
  private static final int FIRST_EXPORTER_PID = 440;

  Map<String, List<UnitProcess>> units() {
    Optional<DatabaseHost> host = site.deployment().servers().host(node);
    Map<String, List<UnitProcess>> units = new TreeMap<>();
    units.put(os().unit(), host.map(this::server).orElse(List.of()));
    units.put("postgres_exporter", exporter(0, "postgres_exporter", 9187));
    if (site.deployment().settings().pgbouncer().enabled()) {
      String command = "/usr/sbin/pgbouncer " + ConfigTexts.PGBOUNCER;
      UnitProcess pooler =
          new UnitProcess(
              os().serverPid() + POOLER_PID_OFFSET,
              1,
              "pgbouncer",
              USER,
              command,
              unitAgeNanos(),
              State.IDLE,
              List.of(PgBouncer.PORT),
              Map.of());
      units.put("pgbouncer", host.isPresent() ? List.of(pooler) : List.of());
      units.put("pgbouncer_exporter", exporter(1, "pgbouncer_exporter", 9127));
    }
    return units;
  }

  private List<UnitProcess> server(DatabaseHost host) {
    List<UnitProcess> processes = new ArrayList<>();
    host.patroni().map(this::patroni).ifPresent(processes::add);
    Postgres server = host.control().process().orElse(null);
    if (server == null) {
      return processes;
    }
    String command = "/usr/lib/postgresql/15/bin/postgres -D " + DataDirectory.PATH;
    Map<String, String> signals = Map.of("KILL", line(new ProcessFaults.KillPostmaster()));
    processes.add(
        new UnitProcess(
            server.pid(),
            1,
            "postgres",
            USER,
            command,
            age(server.startedNanos()),
            State.WORKING,
            List.of(Postgres.PORT),
            signals));
    Wal wal = server.data().wal();
    if (server.isInRecovery()) {
      String file = wal.fileName(Wal.segmentOf(server.data().replayed().lsn()));
      processes.add(
          child(
              server,
              server.replay().startup().pid(),
              server.startedNanos(),
              "startup recovering " + file));
    }
    if (server.receiver().streamingFrom().isPresent()) {
      processes.add(
          child(
              server,
              server.receiver().pid(),
              server.startedNanos(),
              "walreceiver streaming " + Wal.format(wal.endLsn())));
    }
    for (WalSender each : server.senders().all()) {
      String title =
          "walsender replicator %s streaming %s"
              .formatted(Hosts.address(each.standby()), Wal.format(each.sentLsn()));
      processes.add(child(server, each.pid(), each.startedNanos(), title));
    }
    List<Backend> busy = busy(server);
    server
        .backends()
        .all()
        .forEach(each -> processes.add(session(server, each, busy.contains(each))));
    return processes;
  }

  /** The sessions that scan now, and as many of the latest as the last second's scans needed. */
  private static List<Backend> busy(Postgres server) {
    long scanning = server.backends().all().stream().filter(Backend::isScanning).count();
    return server.backends().all().stream()
        .filter(each -> each.role() == Role.APP || each.isScanning())
        .sorted(
            Comparator.comparing(Backend::isScanning).thenComparing(Backend::stateNanos).reversed())
        .limit(Math.max(scanning, (long) Math.ceil(server.scans().runnable())))
        .toList();
  }

  private UnitProcess patroni(Patroni patroni) {
    return new UnitProcess(
        os().serverPid(),
        1,
        "patroni",
        USER,
        "/usr/bin/python3 /usr/bin/patroni " + ConfigTexts.PATRONI,
        unitAgeNanos(),
        patroni.isFrozen() ? State.STOPPED : State.IDLE,
        patroni.isFrozen() || patroni.answers() ? List.of(Patroni.PORT) : List.of(),
        Map.of("STOP", line(new ProcessFaults.FreezePatroni())));
  }

  /**
   * The process of a session. As in PostgreSQL, SIGINT cancels its statement and SIGTERM ends it.
   */
  private UnitProcess session(Postgres server, Backend backend, boolean isBusy) {
    String activity =
        backend.state() != Backend.State.ACTIVE
            ? backend.state().label()
            : commandTag(backend.query());
    String waiting =
        backend.waitsFor().type().equals("Lock") || backend.waitsFor() == Backend.Wait.STANDBY
            ? " waiting"
            : "";
    String title =
        String.join(
            " ",
            backend.role().label(),
            backend.application().equals("Patroni") ? "postgres" : "app",
            backend
                .client()
                .filter(client -> !client.equals(node))
                .map(site.hosts()::addressOf)
                .orElse("127.0.0.1"),
            activity + waiting);
    List<Integer> pids = List.of(backend.pid());
    Map<String, String> signals =
        Map.of(
            "INT",
            line(new PostgresAction.Cancel(pids)),
            "TERM",
            line(new PostgresAction.Terminate(pids)));
    return new UnitProcess(
        backend.pid(),
        server.pid(),
        "postgres",
        USER,
        TITLE + title,
        age(backend.startedNanos()),
        isBusy ? State.BUSY : State.IDLE,
        List.of(),
        signals);
  }

  private static String commandTag(String query) {
    return query.startsWith("ALTER TABLE") ? "ALTER TABLE" : query.split(" ", 2)[0];
  }

  private UnitProcess child(Postgres server, int pid, long startedNanos, String title) {
    return new UnitProcess(
        pid,
        server.pid(),
        "postgres",
        USER,
        TITLE + title,
        age(startedNanos),
        State.IDLE,
        List.of(),
        Map.of());
  }

  private List<UnitProcess> exporter(int index, String name, int port) {
    long ageNanos = site.hosts().premises().nowNanos() - os().server().poweredNanos();
    return List.of(
        new UnitProcess(
            FIRST_EXPORTER_PID + index,
            1,
            name,
            "prometheus",
            "/usr/bin/" + name,
            Math.max(0, ageNanos),
            State.IDLE,
            List.of(port),
            Map.of()));
  }

  private String line(Fault fault) {
    return ChaosLine.chaos(fault).on(node).toString();
  }

  private long age(long wallNanos) {
    return Math.max(0, site.hosts().premises().dateNanos(node) - wallNanos);
  }

  private long unitAgeNanos() {
    return Math.max(0, site.hosts().premises().nowNanos() - os().server().startedNanos());
  }

  private OperatingSystem os() {
    return site.hosts().premises().operatingSystem(node);
  }
}
