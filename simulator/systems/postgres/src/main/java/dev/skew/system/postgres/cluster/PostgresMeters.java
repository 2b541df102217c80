package dev.skew.system.postgres.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.system.postgres.engine.PostgresEvent;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The measures of the database: its primaries, its lag and what it has lost. */
public final class PostgresMeters {

  static final MeasureType TWO_PRIMARIES_TIME =
      MeasureType.of(
          "two-primaries-time",
          Measure.Unit.DURATION,
          "total time with more than one primary (postgres)");
  static final MeasureType NO_PRIMARY_TIME =
      MeasureType.of(
          "no-primary-time", Measure.Unit.DURATION, "total time without a primary (postgres)");
  static final MeasureType PROMOTIONS =
      MeasureType.of("promotions", Measure.Unit.COUNT, "promotions of a standby (postgres)");
  public static final List<MeasureType> ADDED =
      List.of(TWO_PRIMARIES_TIME, NO_PRIMARY_TIME, PROMOTIONS);

  private PostgresMeters() {}

  static @Nullable Meter of(MeasureType type, Servers servers) {
    if (type.equals(TWO_PRIMARIES_TIME)) {
      return duration(servers::twoPrimariesNanos);
    }
    if (type.equals(NO_PRIMARY_TIME)) {
      return duration(servers::noPrimaryNanos);
    }
    if (type.equals(PROMOTIONS)) {
      return Meter.events(
          PostgresEvent.class,
          event -> ((PostgresEvent) event).type() == PostgresEvent.Kind.PROMOTED);
    }
    if (type == Measure.COMMITS_LOST || type == Measure.TRANSACTIONS_LOST) {
      return atNanos -> servers.lostCommits();
    }
    if (!(type instanceof Measure measure)) {
      return null;
    }
    return switch (measure) {
      case PRIMARIES -> atNanos -> servers.primaries().size();
      case DIVERGED_REPLICAS -> atNanos -> servers.watchDivergence().getAsInt();
      case REPLICAS_BROKEN ->
          atNanos -> servers.standbys().filter(each -> !servers.isStreaming(each)).count();
      case REPLICA_LAG_MAX -> maxLag(servers);
      default -> null;
    };
  }

  /** The growth of a total within the meter's span. */
  private static Meter duration(LongUnaryOperator totalNanos) {
    return new Meter() {
      private long beforeNanos;

      @Override
      public void begin(long atNanos) {
        beforeNanos = totalNanos.applyAsLong(atNanos);
      }

      @Override
      public double value(long atNanos) {
        return (double) (totalNanos.applyAsLong(atNanos) - beforeNanos) / SimTime.SECOND;
      }
    };
  }

  private static Meter maxLag(Servers servers) {
    return new Meter() {
      private long maxNanos;

      @Override
      public void onSample(long atNanos) {
        servers
            .standbys()
            .forEach(each -> maxNanos = Math.max(maxNanos, servers.lagNanos(each, atNanos)));
      }

      @Override
      public double value(long atNanos) {
        return (double) maxNanos / SimTime.SECOND;
      }
    };
  }
}
