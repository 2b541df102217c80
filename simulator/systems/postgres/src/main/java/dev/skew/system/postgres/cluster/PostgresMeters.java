package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.meter.LagMeter;
import dev.skew.rehearse.meter.LeaderMeters;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Seconds;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import org.jspecify.annotations.Nullable;

/** The measures of the database: its broken standbys, and what it has lost. */
final class PostgresMeters {

  private PostgresMeters() {}

  static @Nullable Meter of(MeasureType type, Servers servers) {
    if (type == Measure.COMMITS_LOST || type == Measure.TRANSACTIONS_LOST) {
      return atNanos -> servers.lostCommits();
    }
    if (!(type instanceof Measure measure)) {
      return null;
    }
    return switch (measure) {
      case DIVERGED_REPLICAS -> atNanos -> servers.divergedServers();
      case REPLICAS_BROKEN ->
          atNanos -> servers.standbys().filter(each -> !servers.isStreaming(each)).count();

      default -> null;
    };
  }

  /** The measures of leadership and lag that it has in a frozen model. */
  static @Nullable Meter former(Measure measure, Servers servers) {
    LeaderMeters meters =
        new LeaderMeters(servers.leadership(), LeaderMeters.Startup.EXCUSED, Seconds.EXACT);
    return switch (measure) {
      case PRIMARIES -> meters.now();
      case TWO_PRIMARIES_TIME -> meters.totalTimeWithSeveral();
      case NO_PRIMARY_TIME -> meters.totalTimeWithout();
      case PROMOTIONS -> meters.changes();
      case REPLICA_LAG_MAX ->
          LagMeter.of(new StandbyLag(servers), 1, 1).asInFrozenModels(Seconds.EXACT);
      default -> null;
    };
  }
}
