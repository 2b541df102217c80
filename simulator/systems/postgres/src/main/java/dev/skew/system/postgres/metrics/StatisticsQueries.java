package dev.skew.system.postgres.metrics;

import dev.skew.observe.telemetry.Labels;
import dev.skew.system.postgres.engine.Backends;
import dev.skew.system.postgres.engine.DataDirectory;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Parameter;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.Role;
import dev.skew.system.postgres.engine.Statistics.Stat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The queries of postgres_exporter on the settings, the databases and the table. */
final class StatisticsQueries {
  /**
   * Patroni's default {@code loop_wait}, in which it queries the database {@code postgres} once.
   */
  private static final int PATRONI_SECONDS = 10;

  /** One database of a server. */
  record DatabaseRow(ServerState state, Catalog database) {
    double stat(Stat stat) {
      return database == Catalog.APP ? state.stat(stat) : 0;
    }

    double commits() {
      long sinceNanos = state.server().statistics().get(Stat.LAST_RESET);
      return database == Catalog.POSTGRES
          ? Math.floor(Math.max(0, state.secondsSince(sinceNanos)) / PATRONI_SECONDS)
          : stat(Stat.XACT_COMMIT);
    }

    double backends() {
      Backends backends = state.server().backends();
      return Stream.of(Role.values())
          .filter(role -> Catalog.of(role) == database)
          .mapToInt(backends::count)
          .sum();
    }

    double bytes() {
      long table = database == Catalog.APP ? state.server().data().tableBytes() : 0;
      return (double) DataDirectory.CATALOG_BYTES / Catalog.ALL.size() + (double) table;
    }
  }

  static final Query<ServerState, ServerState> SETTINGS = settings();

  static final Query<ServerState, ServerState> VERSION =
      Query.<ServerState>single(
              "pg_",
              Labels.of(
                  "short_version",
                  Postgres.VERSION + ".0",
                  "version",
                  "PostgreSQL " + Postgres.VERSION))
          .gauge("static", "Version of the server.", state -> 1);

  static final Query<ServerState, ServerState> POSTMASTER =
      Query.<ServerState>single("pg_postmaster_", Labels.EMPTY)
          .startTime(
              "start_time_seconds",
              "Time at which the server started.",
              state -> ServerState.seconds(state.server().startedNanos()));

  static final Query<ServerState, DatabaseRow> DATABASES =
      ofDatabases("pg_stat_database_", Catalog::byId)
          .gauge("numbackends", "Number of sessions.", DatabaseRow::backends)
          .counter("xact_commit", "Committed transactions.", DatabaseRow::commits)
          .counter(
              "xact_rollback",
              "Transactions that were rolled back.",
              row -> row.stat(Stat.XACT_ROLLBACK))
          .counter(
              "blks_hit", "Blocks found in the shared buffers.", row -> row.stat(Stat.BLKS_HIT))
          .counter("blks_read", "Blocks read from files.", row -> row.stat(Stat.BLKS_READ))
          .counter(
              "tup_returned",
              "Rows read by scans of tables and indexes.",
              row -> row.stat(Stat.TUP_RETURNED))
          .counter(
              "tup_fetched", "Rows fetched through indexes.", row -> row.stat(Stat.TUP_FETCHED))
          .counter("tup_inserted", "Inserted rows.", row -> row.stat(Stat.TUP_INSERTED))
          .counter("tup_updated", "Updated rows.", row -> row.stat(Stat.TUP_UPDATED))
          .counter("tup_deleted", "Deleted rows.", row -> row.stat(Stat.TUP_DELETED))
          .counter("deadlocks", "Detected deadlocks.", row -> row.stat(Stat.DEADLOCKS))
          .counter(
              "conflicts",
              "Queries canceled by recovery.",
              row -> row.stat(Stat.CONFL_LOCK) + row.stat(Stat.CONFL_SNAPSHOT));

  static final Query<ServerState, DatabaseRow> CONFLICTS =
      ofDatabases("pg_stat_database_conflicts_", Catalog::byId)
          .counter(
              "confl_lock",
              "Queries canceled for a replayed lock.",
              row -> row.stat(Stat.CONFL_LOCK))
          .counter(
              "confl_snapshot",
              "Queries canceled for a replayed cleanup.",
              row -> row.stat(Stat.CONFL_SNAPSHOT));

  static final Query<ServerState, DatabaseRow> SIZES =
      ofDatabases("pg_database_", Catalog::byName)
          .gauge("size_bytes", "Size of the database.", DatabaseRow::bytes);

  static final Query<ServerState, ServerState> WRAPAROUND =
      Query.<ServerState>single("pg_database_wraparound_", Catalog.APP.byName())
          .gauge(
              "age_datfrozenxid_seconds",
              "Age of the oldest unfrozen transaction ID, in transactions.",
              state -> (double) state.server().vacuum().xidAge());

  static final Query<ServerState, ServerState> TABLE =
      Query.<ServerState>single(
              "pg_stat_user_tables_",
              Catalog.APP.byName().with("schemaname", "public").with("relname", Database.TABLE))
          .counter("seq_scan", "Sequential scans.", state -> state.stat(Stat.SEQ_SCAN))
          .counter(
              "seq_tup_read",
              "Rows read by sequential scans.",
              state -> state.stat(Stat.TUP_RETURNED) - state.stat(Stat.TUP_FETCHED))
          .counter("idx_scan", "Index scans.", state -> state.stat(Stat.IDX_SCAN))
          .counter(
              "idx_tup_fetch",
              "Rows fetched by index scans.",
              state -> state.stat(Stat.TUP_FETCHED))
          .counter("n_tup_ins", "Inserted rows.", state -> state.stat(Stat.TUP_INSERTED))
          .counter("n_tup_upd", "Updated rows.", state -> state.stat(Stat.TUP_UPDATED))
          .counter("n_tup_del", "Deleted rows.", state -> state.stat(Stat.TUP_DELETED))
          .gauge("n_live_tup", "Estimated number of live rows.", StatisticsQueries::liveRows)
          .gauge(
              "n_dead_tup", "Estimated number of dead rows.", state -> state.stat(Stat.DEAD_TUPLES))
          .eventTime(
              "last_vacuum",
              "Time of the last VACUUM; 0 for never.",
              state -> date(state, Stat.LAST_VACUUM))
          .eventTime(
              "last_autovacuum",
              "Time of the last automatic vacuum; 0 for never.",
              state -> date(state, Stat.LAST_AUTOVACUUM))
          .eventTime(
              "last_analyze",
              "Time of the last ANALYZE; 0 for never.",
              state -> date(state, Stat.LAST_ANALYZE))
          .counter("vacuum_count", "Runs of VACUUM.", state -> state.stat(Stat.VACUUM_COUNT))
          .counter(
              "autovacuum_count", "Automatic vacuums.", state -> state.stat(Stat.AUTOVACUUM_COUNT))
          .counter("analyze_count", "Runs of ANALYZE.", state -> state.stat(Stat.ANALYZE_COUNT));

  private StatisticsQueries() {}

  private static Query<ServerState, DatabaseRow> ofDatabases(
      String prefix, Function<Catalog, Labels> naming) {
    List<Labels> labels = Catalog.ALL.stream().map(naming).toList();
    return new Query<>(
        prefix,
        labels,
        (state, row) ->
            Catalog.ALL.forEach(
                each -> row.accept(naming.apply(each), new DatabaseRow(state, each))));
  }

  private static double date(ServerState state, Stat stat) {
    return ServerState.seconds(state.server().statistics().get(stat));
  }

  /** Statistics are not replicated, so a server that has never written has no estimate. */
  private static double liveRows(ServerState state) {
    boolean isUnknown = state.server().isInRecovery() && state.stat(Stat.DEAD_TUPLES) == 0;
    return isUnknown ? 0 : (double) state.server().data().database().liveRows();
  }

  /** The exporter reads booleans and numbers. In PostgreSQL, {@code archive_mode} is an enum. */
  private static Query<ServerState, ServerState> settings() {
    Query<ServerState, ServerState> query = Query.single("pg_settings_", Labels.EMPTY);
    for (Parameter each : Parameter.values()) {
      if (each.type() != Parameter.Type.ENUM
          && each.type() != Parameter.Type.TEXT
          && each != Parameter.ARCHIVE_MODE) {
        String suffix = suffixOf(each);
        double divisor = suffix.equals("_seconds") ? 1e9 : 1;
        query.gauge(
            each.label() + suffix,
            "The parameter " + each.label() + ".",
            state -> {
              double number = state.server().parameters().number(each);
              return number == -1 ? number : number * each.scale() / divisor;
            });
      }
    }
    return query
        .flag(
            "in_hot_standby",
            "Whether the server is a standby.",
            state -> state.server().isInRecovery())
        .flag(
            "transaction_read_only",
            "Whether a new transaction is read-only.",
            state ->
                state.server().isInRecovery()
                    || state.server().parameters().isOn(Parameter.DEFAULT_TRANSACTION_READ_ONLY));
  }

  private static String suffixOf(Parameter parameter) {
    if (parameter.unit().isEmpty()) {
      return "";
    }
    return parameter.unit().endsWith("B") ? "_bytes" : "_seconds";
  }
}
