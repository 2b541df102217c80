package dev.skew.system.postgres.tools;

import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.shell.FileSource;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.UnitProcess;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.ProgramLog;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the system adds to the shell, besides {@code psql}. */
public interface PostgresTools extends ToolProvider {
  ToolSpec PATRONICTL =
      new ToolSpec(
              "patronictl",
              "inspect and control a Patroni cluster",
              """
              patronictl list [-e] [-t] [-f pretty|tsv|json|yaml]    what the DCS has, which can be out of date
              patronictl topology
              patronictl history [-f FORMAT]
              patronictl dsn [-r ROLE | -m MEMBER]
              patronictl version [main [MEMBER...]]
              patronictl show-config
              patronictl edit-config --force [-q] [-s NAME=VALUE] [-p PARAMETER=VALUE] [--apply FILE]
              patronictl switchover --force [--leader MEMBER] [--candidate MEMBER]
              patronictl failover --force --candidate MEMBER
              patronictl pause|resume [--wait]
              patronictl restart main [MEMBER...] --force [-r ROLE] [--pending] [--any]
              patronictl reload main [MEMBER...] --force [-r ROLE]
              patronictl reinit main MEMBER... --force [--wait]

              Without --force, a command reads its answers from standard input.
              Each member also answers curl on port 8008: /primary, /replica, /patroni, /cluster and others.
              """,
              PostgresSettings.ROLE,
              session -> call -> Patronictl.run(session, call))
          .completing(Patronictl.GLOBAL);

  ToolSpec PG_CTL =
      new ToolSpec(
              "pg_ctl",
              "stop PostgreSQL without Patroni",
              "pg_ctl stop [-D DIRECTORY] [-m fast|immediate] [-s]    on its host, with sudo -u postgres",
              PostgresSettings.ROLE,
              session -> call -> PgCtl.OPTIONS.run(call, args -> PgCtl.run(session, call, args)))
          .completing(PgCtl.OPTIONS);

  @Override
  default List<String> unitAliases() {
    return List.of("postgresql");
  }

  @Override
  default List<Integer> unsupportedPorts() {
    return List.of(Postgres.PORT, PgBouncer.PORT);
  }

  @Override
  default Optional<String> alternativeTo(String program) {
    return Optional.ofNullable(
        Map.of(
                "pg_ctlcluster",
                "patronictl",
                "pg_lsclusters",
                "patronictl list",
                "pg_basebackup",
                "patronictl reinit",
                "pg_rewind",
                "patronictl reinit",
                "pg_controldata",
                "psql",
                "pg_archivecleanup",
                "runbook postgres-wal",
                "pg_resetwal",
                "runbook postgres-wal")
            .get(program));
  }

  @Override
  default List<HttpService> httpServices() {
    return List.of(new PatroniApi());
  }

  @Override
  default List<FileSource> files(ToolSpec.Session session) {
    return Site.of(session.hosts()).<FileSource>map(DatabaseFiles::new).stream().toList();
  }

  @Override
  default Optional<ServerData> data(Hosts hosts, NodeId node) {
    return Site.of(hosts).map(site -> new DatabaseFiles(site).data(node));
  }

  @Override
  default Map<String, List<UnitProcess>> units(Hosts hosts, NodeId node) {
    return new HostProcesses(Site.of(hosts).orElseThrow(), node).units();
  }

  @Override
  default Optional<String> journalMessage(LogRecord logged) {
    return logged.line().event() instanceof ProgramLog line
        ? ProgramLogs.journal(logged, line)
        : ToolProvider.super.journalMessage(logged);
  }
}
