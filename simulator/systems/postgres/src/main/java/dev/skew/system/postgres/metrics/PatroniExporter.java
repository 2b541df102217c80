package dev.skew.system.postgres.metrics;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.rehearse.monitor.ScrapeResponses;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.DatabaseHost;
import dev.skew.world.node.NodeHandle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The page {@code /metrics} of Patroni itself.
 *
 * @param isNamed whether its series have the member's name
 */
record PatroniExporter(String version, boolean isNamed, Query<Status, Status> query)
    implements Page {
  private static final Labels SCOPE = Labels.of("scope", ClusterState.SCOPE);

  /** Patroni, and its server if that answers a query. */
  record Status(String name, Patroni patroni, Optional<Postgres> server) {
    Optional<Postgres> standby() {
      return server.filter(Postgres::isInRecovery);
    }

    /** Without an answer, it reports the role that it last knew. */
    boolean has(String role) {
      return server
          .map(each -> each.isInRecovery() ? "replica" : "master")
          .orElse(patroni.role())
          .equals(role);
    }
  }

  /** The default first. */
  static final List<Page> VERSIONS =
      List.of(
          new PatroniExporter(
              "patroni-3.0",
              /* isNamed= */ false,
              common(Patroni::version)
                  .flag(
                      "master",
                      "The former name of patroni_primary.",
                      status -> status.has("master"))),
          new PatroniExporter(
              "patroni-4.0",
              /* isNamed= */ true,
              common(patroni -> "4.0.0")
                  .flag(
                      "postgres_streaming",
                      "Whether the server streams from another.",
                      status ->
                          status
                              .standby()
                              .flatMap(each -> each.receiver().streamingFrom())
                              .isPresent())));

  private static int versionNumber(String version) {
    return Stream.of(version.split("\\.", -1))
        .mapToInt(Integer::parseInt)
        .reduce(0, (high, low) -> 100 * high + low);
  }

  private static Query<Status, Status> common(Function<Patroni, String> version) {
    return positions()
        .gauge(
            "version",
            "Version of Patroni, with two digits for each part.",
            status -> versionNumber(version.apply(status.patroni())))
        .gauge(
            "postgres_server_version",
            "Version of the server; 0 unless it runs.",
            status -> status.server().isPresent() ? Postgres.VERSION_NUMBER : 0)
        .flag(
            "postgres_running",
            "Whether the server runs.",
            status -> status.server().isPresent() && status.patroni().state().equals("running"))
        .startTime(
            "postmaster_start_time",
            "Time at which the server started; 0 unless it runs.",
            status -> of(status.server(), Postgres::startedNanos) / 1e9)
        .flag("primary", "Whether the server is a primary.", status -> status.has("master"))
        .flag("replica", "Whether the server is a standby.", status -> status.has("replica"))
        .flag(
            "standby_leader",
            "Whether it leads a standby cluster, which a simulated one is not.",
            status -> false)
        .flag(
            "sync_standby", "Whether it is a synchronous standby.", PatroniExporter::isSynchronous)
        .flag(
            "cluster_unlocked",
            "Whether the leader key was absent when it last read the DCS.",
            status -> status.patroni().cluster().leader().isEmpty())
        .flag(
            "failsafe_mode_is_active",
            "Whether failsafe mode keeps the primary.",
            status -> status.patroni().isFailsafeActive())
        .eventTime(
            "dcs_last_seen",
            "Time of the last successful contact with the DCS.",
            status -> ServerState.seconds(status.patroni().dcsLastSeenWallNanos()))
        .flag(
            "pending_restart",
            "Whether a changed parameter needs a restart.",
            status ->
                status
                    .server()
                    .filter(each -> !each.parameters().pendingRestart().isEmpty())
                    .isPresent())
        .flag(
            "is_paused",
            "Whether automatic failover is paused.",
            status -> status.patroni().config().isPaused());
  }

  /** Positions are gauges here, because history would add another past total to each counter. */
  private static Query<Status, Status> positions() {
    return Query.<Status>single("patroni_", SCOPE)
        .gauge(
            "xlog_location",
            "WAL position of a primary; otherwise 0.",
            status ->
                of(
                    status.server().filter(each -> !each.isInRecovery()),
                    each -> each.data().wal().endLsn()))
        .gauge(
            "xlog_received_location",
            "WAL position that a standby has received; otherwise 0.",
            status -> of(status.standby(), each -> each.data().wal().flushLsn()))
        .gauge(
            "xlog_replayed_location",
            "WAL position that a standby has replayed; otherwise 0.",
            status -> of(status.standby(), each -> each.data().replayed().lsn()))
        .eventTime(
            "xlog_replayed_timestamp",
            "Time of the last commit that a standby has replayed; otherwise 0.",
            status -> of(status.standby(), each -> each.replay().lastCommitNanos()) / 1e9)
        .flag(
            "xlog_paused",
            "Whether replay is paused.",
            status -> status.standby().filter(each -> each.replay().isPaused()).isPresent())
        .gauge(
            "postgres_timeline",
            "Timeline of the server; 0 unless it runs.",
            status -> of(status.server(), each -> each.data().wal().timeline().id()));
  }

  private static double of(Optional<Postgres> server, ToLongFunction<Postgres> value) {
    return server.isPresent() ? (double) value.applyAsLong(server.get()) : 0;
  }

  private static boolean isSynchronous(Status status) {
    return status.standby().isPresent()
        && status.patroni().config().isSynchronous()
        && status.patroni().cluster().syncStandbys().contains(status.name());
  }

  @Override
  public ScrapeAnswer respond(NodeHandle host) {
    return Page.programs(host).flatMap(DatabaseHost::patroni).filter(Patroni::isFrozen).isPresent()
        ? ScrapeAnswer.SILENCE
        : ScrapeResponses.ofProcess(host);
  }

  @Override
  public Exporter exporter(Cluster.Host host, MachineClock clock) {
    String name = host.id().name();
    Labels own = labelsOf(name);
    return sink ->
        Page.programs(host.handle())
            .ifPresent(
                programs ->
                    programs
                        .patroni()
                        .ifPresent(
                            patroni ->
                                query.collect(
                                    new Status(name, patroni, programs.postgres()), own, sink)));
  }

  @Override
  public Stream<Labels> exampleSeries() {
    return query.exampleSeries(labelsOf("postgres-0"));
  }

  private Labels labelsOf(String member) {
    return isNamed ? Labels.of("name", member) : Labels.EMPTY;
  }
}
