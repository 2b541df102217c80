package dev.skew.system.postgres;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.TargetSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.ReactionTimes;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.server.PostgresSettings;
import java.time.Duration;
import java.util.List;

/** The faults and routine operations that {@code skew tune} runs against PostgreSQL. */
interface PostgresTuning extends TuningSupport, TargetSchema, ReactionTimes {

  @Override
  default List<Duration> reactionTimes(Scenario scenario) {
    PostgresSettings settings = scenario.machinery().section(PostgresSettings.class);
    return List.of(
        settings.patroni().ttl().plus(settings.patroni().loopWait()),
        settings.pgbouncer().enabled() ? settings.pgbouncer().queryWaitTimeout() : Duration.ZERO);
  }

  @Override
  default String loadMetrics() {
    return "pg_(stat_(database|user_tables|activity|bgwriter|archiver)|locks|wal)_.*|pgbouncer_(pools|stats|used)_.*|patroni_xlog_.*location";
  }

  @Override
  default String unweightedMetrics() {
    return "pg_stat_user_tables_n_(live_tup|tup_ins)|pg_stat_database_tup_inserted";
  }

  @Override
  default List<String> exporterJobs() {
    return List.of(name(), "pgbouncer");
  }

  @Override
  default List<PlannedSystem> plans() {
    return List.of(
        PlannedSystem.ofCatalog(this, name(), jobs().stream().map(ScrapeJob::label).toList()));
  }

  /** The primary comes last. Without Patroni, nothing can take its place, so it keeps running. */
  @Override
  default long restart(RoutineScript script, RoutineScript.Restart step) {
    long at = step.at();
    if (step.node().equals(step.group().get(0))) {
      if (!PostgresSettings.hasPatroni(script.scenario())) {
        return at;
      }
      // The restarted standbys must have caught up, and published their positions.
      at = switchOver(script, at + 30);
    }
    return script.restart(at, step.down(), step.node(), /* reboots= */ false);
  }

  @Override
  default void transferLeader(RoutineScript script, List<Topology.Node> group) {
    if (PostgresSettings.hasPatroni(script.scenario())) {
      switchOver(script, 0);
    }
  }

  private static long switchOver(RoutineScript script, long at) {
    return script.add(at, 30, chaos(PostgresAction.Switchover.class));
  }
}
