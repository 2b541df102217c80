package dev.skew.system.postgres.metrics;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.pooler.PgBouncer;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** prometheus-community's pgbouncer_exporter, which reads the admin console. */
record PgBouncerExporter(String version, List<Query<PgBouncer, PgBouncer>> queries)
    implements Page {
  private static final Labels DATABASE = Labels.of("database", Database.NAME);

  private static final Query<Boolean, Boolean> UP =
      Query.<Boolean>single("pgbouncer_", Labels.EMPTY)
          .flag("up", "Whether the exporter can query PgBouncer.", isUp -> isUp);

  /** The default first. */
  static final List<Page> VERSIONS =
      List.of(
          new PgBouncerExporter("pgbouncer-exporter-0.10", queries("pgbouncer_stats_")),
          new PgBouncerExporter("pgbouncer-exporter-0.11", queries("pgbouncer_stats_totals_")));

  private static List<Query<PgBouncer, PgBouncer>> queries(String statisticsPrefix) {
    return List.of(lists(), databases(), pools(), statistics(statisticsPrefix));
  }

  private static Query<PgBouncer, PgBouncer> lists() {
    return Query.<PgBouncer>single("pgbouncer_", Labels.EMPTY)
        .gauge(
            "used_clients",
            "Client connections, including the exporter's.",
            pooler -> pooler.activeClients() + pooler.waiting().size() + 1)
        .gauge("used_servers", "Server connections.", PgBouncerExporter::servers)
        .gauge(
            "config_max_client_connections",
            "The setting max_client_conn.",
            pooler -> pooler.settings().maxClientConn())
        .gauge(
            "config_max_user_connections",
            "The setting max_user_connections; 0 for no limit.",
            pooler -> pooler.settings().maxUserConnections());
  }

  private static Query<PgBouncer, PgBouncer> databases() {
    return Query.<PgBouncer>single(
            "pgbouncer_databases_",
            DATABASE
                .with("name", Database.NAME)
                .with("host", "127.0.0.1")
                .with("port", Integer.toString(Postgres.PORT)))
        .gauge(
            "pool_size",
            "Maximum number of server connections.",
            pooler -> pooler.settings().poolSize())
        .gauge("current_connections", "Server connections.", PgBouncerExporter::servers)
        .flag("paused", "Whether the database is paused.", PgBouncer::isPaused);
  }

  private static Query<PgBouncer, PgBouncer> pools() {
    return Query.<PgBouncer>single("pgbouncer_pools_", DATABASE.with("user", Role.APP.label()))
        .gauge(
            "client_active_connections",
            "Clients that are idle or have a server connection.",
            PgBouncer::activeClients)
        .gauge(
            "client_waiting_connections",
            "Clients that wait for a server connection.",
            pooler -> pooler.waiting().size())
        .gauge(
            "client_maxwait_seconds",
            "Wait of the oldest of them, in whole seconds.",
            pooler -> ServerState.seconds(pooler.maxWaitNanos()))
        .gauge(
            "server_active_connections",
            "Server connections that a client uses.",
            pooler -> pooler.activeServers().size())
        .gauge(
            "server_idle_connections",
            "Idle server connections.",
            pooler -> pooler.idleServers().size())
        // Rules add up all states. Simulated connections open at once and need no check.
        .gauge("server_used_connections", "Idle server connections that need a check.", pooler -> 0)
        .gauge(
            "server_testing_connections", "Server connections that are being checked.", pooler -> 0)
        .gauge("server_login_connections", "Server connections that are logging in.", pooler -> 0);
  }

  private static Query<PgBouncer, PgBouncer> statistics(String prefix) {
    return Query.<PgBouncer>single(prefix, DATABASE)
        .counter(
            "queries_pooled_total", "Queries.", pooler -> (double) pooler.totals().transactions())
        .counter(
            "sql_transactions_pooled_total",
            "Transactions.",
            pooler -> (double) pooler.totals().transactions())
        .counter(
            "queries_duration_seconds_total",
            "Time spent in queries.",
            pooler -> pooler.totals().queryNanos() / 1e9)
        .counter(
            "server_in_transaction_seconds_total",
            "Time spent in transactions.",
            pooler -> pooler.totals().queryNanos() / 1e9)
        .counter(
            "client_wait_seconds_total",
            "Time that clients have waited for a server.",
            pooler -> pooler.totals().waitNanos() / 1e9)
        .counter(
            "received_bytes_total",
            "Bytes received from clients.",
            pooler -> (double) pooler.totals().receivedBytes())
        .counter(
            "sent_bytes_total",
            "Bytes sent to clients.",
            pooler -> (double) pooler.totals().sentBytes());
  }

  private static double servers(PgBouncer pooler) {
    return pooler.activeServers().size() + pooler.idleServers().size();
  }

  @Override
  public ScrapeAnswer respond(NodeHandle host) {
    return Page.ofSidecar(host);
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    return sink -> {
      Optional<PgBouncer> pooler = Page.programs(host.handle()).flatMap(DatabaseHost::pgbouncer);
      UP.collect(pooler.isPresent(), Labels.EMPTY, sink);
      pooler.ifPresent(
          running -> queries.forEach(each -> each.collect(running, Labels.EMPTY, sink)));
    };
  }

  @Override
  public Stream<Labels> exampleSeries() {
    return Stream.concat(
        UP.exampleSeries(Labels.EMPTY),
        queries.stream().flatMap(each -> each.exampleSeries(Labels.EMPTY)));
  }
}
