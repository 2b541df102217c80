package dev.skew.history.ruletest;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Maps recorded times to those of a test, which promtool starts at the epoch.
 *
 * @param originMillis the recorded time at which the test starts
 * @param shiftsTimestamps whether values that are Unix times move too, because a rule reads the
 *     clock
 */
record TestClock(long originMillis, boolean shiftsTimestamps) {
  /** The time after which each function repeats its results. */
  private static final Map<String, Duration> PERIODS =
      Map.of(
          "minute",
          Duration.ofHours(1),
          "hour",
          Duration.ofDays(1),
          "day_of_week",
          Duration.ofDays(7));

  private static final Set<String> DATE_FUNCTIONS =
      Set.of("day_of_month", "day_of_year", "days_in_month", "month", "year");

  /** Rejects rules whose result depends on a time that a test cannot have. */
  static void requireMovable(AlertInputs inputs) throws NoTestException {
    Optional<String> date = functions(inputs).filter(DATE_FUNCTIONS::contains).findFirst();
    if (date.isPresent()) {
      throw new NoTestException(
          "%s() depends on the date, and promtool starts in 1970".formatted(date.get()));
    }
    List<Expr.Shift> shifts =
        Stream.concat(
                inputs.parts(Expr.VectorSelector.class).map(Expr.VectorSelector::shift),
                inputs.parts(Expr.Subquery.class).map(Expr.Subquery::shift))
            .toList();
    if (shifts.stream().anyMatch(each -> each.at() instanceof Expr.Shift.Instant)) {
      throw new NoTestException("@ names a fixed time, and promtool starts in 1970");
    }
    if (shifts.stream().anyMatch(each -> each.offsetMillis() < 0)) {
      throw new NoTestException("a negative offset reads samples that promtool has not loaded yet");
    }
  }

  /**
   * The latest start that keeps the times of evaluations, the steps of subqueries, and the results
   * of functions such as {@code hour()}.
   *
   * @param needed the period from the first sample to the last evaluation
   */
  static TestClock of(AlertInputs inputs, TimeRange needed, long intervalMillis) {
    long period =
        LongStream.concat(
                functions(inputs)
                    .mapToLong(name -> PERIODS.getOrDefault(name, Duration.ZERO).toMillis()),
                inputs.parts(Expr.Subquery.class).mapToLong(Expr.Subquery::stepMillis))
            .reduce(intervalMillis, Math::max);
    long latest = needed.fromMillis() - Math.floorMod(needed.toMillis(), intervalMillis);
    long start = latest - Math.floorMod(latest, period);
    return new TestClock(
        start + Math.floorMod(needed.toMillis() - start, intervalMillis),
        functions(inputs).anyMatch(name -> name.equals("time") || name.equals("timestamp")));
  }

  private static Stream<String> functions(AlertInputs inputs) {
    return inputs.parts(Expr.Call.class).map(call -> call.function().name());
  }

  long timeOf(long recordedMillis) {
    return recordedMillis - originMillis;
  }

  TimeRange timeOf(TimeRange recorded) {
    return new TimeRange(timeOf(recorded.fromMillis()), timeOf(recorded.toMillis()));
  }

  /**
   * A value counts as a Unix time if it is within some decades of the recording, and no size or
   * count.
   */
  double valueOf(Labels series, double recorded) {
    double originSeconds = originMillis / 1000.0;
    boolean isTimestamp =
        shiftsTimestamps
            && Math.abs(recorded - originSeconds) < originSeconds / 2
            && !series.metric().matches(".*_(bytes|total)");
    return isTimestamp
        ? FloatText.digits(recorded).subtract(BigDecimal.valueOf(originMillis, 3)).doubleValue()
        : recorded;
  }
}
