package dev.skew.system.postgres.metrics;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * postgres_exporter, connected to the application's database without the rights of a superuser.
 *
 * <p>It keeps one connection, so {@code pg_up} stays 1 when the server runs out of them. Later
 * versions have moved more and more queries to collectors, which connect for each scrape and lack
 * the label {@code server}.
 *
 * @param kept the queries of the connection that it keeps
 * @param collectors the queries that need a new connection
 */
record PostgresExporter(
    String version, List<Query<ServerState, ?>> kept, List<Query<ServerState, ?>> collectors)
    implements Page {
  private static final Labels SERVER = Labels.of("server", "localhost:" + Postgres.PORT);

  private static final Query<Boolean, Boolean> OWN =
      Query.<Boolean>single("pg_", Labels.EMPTY)
          .flag("up", "Whether the exporter has a connection to the server.", isUp -> isUp)
          .flag(
              "exporter_last_scrape_error", "Whether the last scrape had an error.", isUp -> !isUp);

  /** The default first. */
  static final List<Page> VERSIONS = List.of(version17(), version11(), version20());

  /** Version 0.11, with its sample {@code queries.yaml}. */
  private static Page version11() {
    List<Query<ServerState, ?>> own =
        List.of(SessionQueries.activity(false), WalQueries.senders(false), WalQueries.SAMPLE_LAG);
    return new PostgresExporter(
        "postgres-exporter-0.11",
        join(List.of(alwaysKept(), movedIn20(), movedIn13(), own)),
        List.of());
  }

  private static Page version17() {
    List<Query<ServerState, ?>> own =
        List.of(SessionQueries.activity(true), WalQueries.senders(false));
    return new PostgresExporter(
        "postgres-exporter-0.17",
        join(List.of(alwaysKept(), movedIn20(), own)),
        join(
            List.of(
                movedIn13(), addedSince12(), WalQueries.slotCollector("pg_replication_slot_"))));
  }

  private static Page version20() {
    List<Query<ServerState, ?>> own =
        List.of(SessionQueries.activity(true), WalQueries.senders(true));
    return new PostgresExporter(
        "postgres-exporter-0.20",
        alwaysKept(),
        join(
            List.of(
                movedIn20(),
                own,
                movedIn13(),
                addedSince12(),
                WalQueries.slotCollector("pg_replication_slots_"))));
  }

  private static List<Query<ServerState, ?>> alwaysKept() {
    return List.of(StatisticsQueries.VERSION, StatisticsQueries.CONFLICTS);
  }

  private static List<Query<ServerState, ?>> movedIn13() {
    return List.of(
        StatisticsQueries.DATABASES,
        StatisticsQueries.SIZES,
        StatisticsQueries.TABLE,
        StatisticsQueries.POSTMASTER,
        SessionQueries.LOCKS,
        WalQueries.CHECKPOINTS);
  }

  private static List<Query<ServerState, ?>> movedIn20() {
    return List.of(StatisticsQueries.SETTINGS, WalQueries.SLOTS, WalQueries.ARCHIVER);
  }

  private static List<Query<ServerState, ?>> addedSince12() {
    return List.of(
        WalQueries.LAG,
        WalQueries.RECEIVER,
        WalQueries.FILES,
        StatisticsQueries.WRAPAROUND,
        SessionQueries.TRANSACTIONS);
  }

  private static List<Query<ServerState, ?>> join(List<List<Query<ServerState, ?>>> parts) {
    return parts.stream().flatMap(List::stream).toList();
  }

  @Override
  public ScrapeAnswer respond(NodeHandle host) {
    return Page.ofSidecar(host);
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    return sink -> {
      Postgres server = Page.programs(host.handle()).flatMap(DatabaseHost::postgres).orElse(null);
      boolean isAdmitted = server != null && server.backends().refusal(Role.MONITOR).isEmpty();
      boolean isConnected =
          isAdmitted || (server != null && server.backends().count(Role.MONITOR) > 0);
      OWN.collect(isConnected, Labels.EMPTY, sink);
      if (server != null && isConnected) {
        ServerState state = new ServerState(server, clock.wallNanos());
        kept.forEach(each -> each.collect(state, SERVER, sink));
        if (isAdmitted) {
          collectors.forEach(each -> each.collect(state, Labels.EMPTY, sink));
        }
      }
    };
  }

  @Override
  public Stream<Labels> exampleSeries() {
    return Stream.of(
            OWN.exampleSeries(Labels.EMPTY),
            kept.stream().flatMap(each -> each.exampleSeries(SERVER)),
            collectors.stream().flatMap(each -> each.exampleSeries(Labels.EMPTY)))
        .flatMap(Function.identity());
  }
}
