package dev.skew.system.postgres.incident;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.rehearse.incident.metrics.AnalysisSpec;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.Detector.Stage;
import dev.skew.rehearse.incident.metrics.DetectorResults;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.RecordedCluster;
import dev.skew.rehearse.incident.metrics.RecordedServer;
import dev.skew.rehearse.incident.metrics.RecordedTarget;
import dev.skew.rehearse.incident.metrics.RequestRates;
import dev.skew.rehearse.incident.metrics.Signal;
import dev.skew.system.postgres.server.PostgresSettings;
import java.util.List;
import java.util.Map;
import java.util.function.LongToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * How the analysis of an incident reads the metrics of postgres_exporter, Patroni and PgBouncer.
 */
public final class PostgresAnalysis {
  static final String PATRONI = "patroni";
  private static final String PGBOUNCER = "pgbouncer";

  static final String UP = "pg_up";
  private static final String VERSION = "pg_static";
  private static final String STARTED = "pg_postmaster_start_time_seconds";
  static final String MAX_CONNECTIONS = "pg_settings_max_connections";
  private static final String CONNECTIONS = "pg_stat_database_numbackends";
  static final String SESSIONS = "pg_stat_activity_count";
  static final String OLDEST_TRANSACTION = "pg_stat_activity_max_tx_duration";
  static final String LOCKS = "pg_locks_count";
  static final String ARCHIVED = "pg_stat_archiver_archived_count";
  static final String NOT_ARCHIVED = "pg_stat_archiver_failed_count";
  private static final String COMMITS = "pg_stat_database_xact_commit";
  static final String SENT = "pg_stat_replication_pg_current_wal_lsn_bytes";
  private static final List<String> CHANGED_ROWS =
      List.of(
          "pg_stat_database_tup_inserted",
          "pg_stat_database_tup_updated",
          "pg_stat_database_tup_deleted");

  // The versions of the exporter have different names for these.
  private static final List<String> IS_STANDBY =
      List.of("pg_replication_is_replica", "pg_settings_in_hot_standby");
  static final String CURRENT_LAG = "pg_replication_lag_seconds";
  static final List<String> LAG = List.of(CURRENT_LAG, "pg_replication_lag");
  static final List<String> SLOT_ACTIVE =
      List.of("pg_replication_slots_active", "pg_replication_slot_slot_is_active");

  static final String RUNNING = "patroni_postgres_running";
  private static final String PATRONI_STARTED = "patroni_postmaster_start_time";
  private static final List<String> IS_PRIMARY = List.of("patroni_primary", "patroni_master");
  private static final String IS_SYNCHRONOUS = "patroni_sync_standby";
  static final String DCS_SEEN = "patroni_dcs_last_seen";
  static final String FAILSAFE = "patroni_failsafe_mode_is_active";
  static final String MAINTENANCE = "patroni_is_paused";
  static final String REPLAY_PAUSED = "patroni_xlog_paused";

  private static final String WAITING_CLIENTS = "pgbouncer_pools_client_waiting_connections";

  static final String ACTIVE = "active";
  static final String IDLE_IN_TRANSACTION = "idle in transaction";

  private PostgresAnalysis() {}

  public static AnalysisSpec spec() {
    List<String> metrics =
        Stream.of(
                List.of(UP, VERSION, STARTED, MAX_CONNECTIONS, CONNECTIONS, SESSIONS),
                List.of(OLDEST_TRANSACTION, LOCKS, ARCHIVED, NOT_ARCHIVED, COMMITS, SENT),
                CHANGED_ROWS,
                IS_STANDBY,
                LAG,
                SLOT_ACTIVE,
                IS_PRIMARY,
                List.of(RUNNING, PATRONI_STARTED, IS_SYNCHRONOUS, DCS_SEEN, FAILSAFE, MAINTENANCE),
                List.of(REPLAY_PAUSED, WAITING_CLIENTS))
            .flatMap(List::stream)
            .toList();
    return new AnalysisSpec("PostgreSQL", "pg_", metrics)
        .companion(PATRONI, "patroni_")
        .companion(PGBOUNCER, "pgbouncer_")
        .startsAsReplica(PostgresAnalysis::startsAsStandby)
        .version(VERSION, "short_version")
        .separateExporter(UP, "")
        .startTime(PostgresAnalysis::startTime)
        .counters(COMMITS)
        .signals(PostgresAnalysis::signals)
        .load(PostgresAnalysis::load)
        .uses(cluster -> hasPatroni(cluster) ? Map.of(PostgresSettings.dcsRole(), 3) : Map.of())
        .section(PostgresSettings.ROLE, PostgresAnalysis::settings)
        .detector(Stage.PARTITIONS, (cluster, out) -> new Leadership(cluster, out).detect())
        .detector(Stage.SYMPTOMS, PostgresAnalysis::detectSymptoms)
        .detector(Stage.UNEXPLAINED, (cluster, out) -> new Leadership(cluster, out).notePrimaries())
        .detector(Stage.BLIND_SPOTS, PostgresAnalysis::noteBlindSpots)
        .blindSpot(
            each -> !each.target().has(OLDEST_TRANSACTION),
            "No pg_stat_activity metrics for %s: lock queues and idle transactions cannot be found.");
  }

  private static void detectSymptoms(RecordedCluster cluster, DetectorResults results) {
    cluster.servers().forEach(each -> new SessionFaults(each, results).detect());
    cluster.servers().forEach(each -> new WalFaults(cluster, each, results).detect());
  }

  static boolean hasPatroni(RecordedCluster cluster) {
    return cluster.servers().stream().anyMatch(each -> each.companion(PATRONI).has(RUNNING));
  }

  /** 1 while it runs as a primary, and 0 while it runs as a standby. */
  static Curve isPrimary(RecordedServer server) {
    RecordedTarget patroni = server.companion(PATRONI);
    Curve standby = server.target().max(IS_STANDBY);
    Curve reported =
        patroni
            .max(IS_PRIMARY)
            .with(patroni.max(RUNNING), (primary, runs) -> runs == 1 ? primary : Double.NaN);
    return answers(server).compute(time -> 1 - standby.at(time, Episode.OPEN)).orElse(reported);
  }

  /** A curve without the samples from a server's time as a standby. */
  static Curve asPrimary(RecordedServer server, Curve curve) {
    Curve isPrimary = isPrimary(server);
    return curve.without(time -> isPrimary.at(time, Episode.OPEN) == 0);
  }

  /**
   * The scrapes at which its exporter was connected. Queries that need a new connection can still
   * fail.
   */
  static Curve answers(RecordedServer server) {
    return server.availability().map(up -> up == 1 ? 1 : Double.NaN);
  }

  /** Most exporters count sessions on a connection that they keep, and so also at the limit. */
  static Curve connections(RecordedServer server) {
    return server.target().sum(SESSIONS).orElse(server.target().sum(CONNECTIONS));
  }

  private static boolean startsAsStandby(RecordedTarget target) {
    Curve standby = target.max(IS_STANDBY);
    return standby.isEmpty()
        ? target.max(SENT).indexAt(target.scrapes().time(0) + target.intervalMillis()) < 0
        : standby.value(0) == 1;
  }

  /** Patroni is scraped at other times than the exporter, before or after a restart. */
  private static Curve startTime(RecordedServer server) {
    Curve seen =
        server.companion(PATRONI).max(PATRONI_STARTED).map(time -> time > 0 ? time : Double.NaN);
    LongToDoubleFunction startedBy =
        time -> {
          int next = seen.indexAt(time) + 1;
          boolean hasRestarted = next < seen.size() && 1000 * seen.value(next) <= time;
          return hasRestarted ? seen.value(next) : seen.at(time, Episode.OPEN);
        };
    return server.target().max(STARTED).orElse(answers(server).compute(startedBy));
  }

  /** The sum of a counter over the databases of applications. */
  private static Curve ofApplications(RecordedTarget target, String metric) {
    Stream<String> names =
        target.values(metric, "datname").stream()
            .filter(name -> !name.matches("postgres|template[01]"));
    return target.sum(metric, "datname", names.toArray(String[]::new));
  }

  private static void signals(Signal.Builder out) {
    RecordedTarget target = out.server().target();
    out.add("primary", "", 1, isPrimary(out.server()));
    out.add("replication lag", "s", 15, target.max(LAG));
    out.rate("commits", ofApplications(target, COMMITS));
    out.growth("connection growth", connections(out.server()), 100);
    Curve idle = target.max(OLDEST_TRANSACTION, "state", IDLE_IN_TRANSACTION);
    out.add("oldest idle transaction", "s", 30, idle);
    Curve waiting = out.server().companion(PGBOUNCER).sum(WAITING_CLIENTS);
    out.add("clients waiting for the pool", "", 20, waiting);
  }

  /** A transaction can change many rows, so their number is only an upper bound of the writes. */
  private static RequestRates load(RecordedCluster cluster) {
    RecordedServer first = cluster.servers().get(0);
    ToDoubleFunction<String> rate =
        metric -> first.usualRate(each -> asPrimary(first, ofApplications(each, metric)));
    double writes =
        Math.min(CHANGED_ROWS.stream().mapToDouble(rate).sum(), rate.applyAsDouble(COMMITS));
    return new RequestRates(COMMITS)
        .add("one", cluster.usualRate(each -> ofApplications(each, COMMITS)) - writes)
        .add("write", writes);
  }

  private static YamlBlock settings(RecordedCluster cluster) {
    Predicate<String> isEverSet =
        metric ->
            cluster.servers().stream()
                .anyMatch(each -> each.companion(PATRONI).max(metric).max() == 1);
    YamlFlow patroni = new YamlFlow().put("enabled", hasPatroni(cluster));
    if (isEverSet.test(FAILSAFE)) {
      patroni.put("failsafeMode", true);
    }
    if (isEverSet.test(IS_SYNCHRONOUS)) {
      patroni.put("synchronousMode", "on");
    }
    YamlBlock settings = new YamlBlock().put(PATRONI, patroni);
    if (cluster.servers().stream()
        .anyMatch(each -> each.companion(PGBOUNCER).has(WAITING_CLIENTS))) {
      settings.put(PGBOUNCER, new YamlFlow().put("enabled", true));
    }
    Curve limit = cluster.servers().get(0).target().max(MAX_CONNECTIONS);
    if (!limit.isEmpty()) {
      long simulated = Math.max(25, Math.min(10_000, Math.round(limit.value(0))));
      settings.put("parameters", new YamlFlow().put("max_connections", simulated));
    }
    return settings;
  }

  private static void noteBlindSpots(RecordedCluster cluster, DetectorResults results) {
    List<RecordedServer> servers = cluster.servers();
    results.noteAffected(
        servers,
        each -> servers.size() > 1 && isPrimary(each).isEmpty(),
        "No pg_replication_is_replica or Patroni metrics for %s: promotions cannot be found.");
    results.noteAffected(
        servers,
        each -> servers.size() > 1 && !each.companion(PATRONI).has(RUNNING),
        "No Patroni metrics for %s: partitions cannot be found.");
  }
}
