package dev.skew.observe.promql;

import dev.skew.observe.promql.Functions.Body;
import dev.skew.observe.promql.Value.Vector;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToIntFunction;

/** The date and time functions, which take seconds since the epoch and use UTC. */
final class CalendarFunctions {

  private static final long SECONDS_PER_DAY = 86_400;
  private static final double MAX_SECONDS = 9e18;

  private CalendarFunctions() {}

  static void addTo(Map<String, Body> bodies) {
    bodies.put("minute", of(seconds -> part(seconds, 3600, 60)));
    bodies.put("hour", of(seconds -> part(seconds, SECONDS_PER_DAY, 3600)));
    // Go counts the days of the week from Sunday, which is 0.
    bodies.put("day_of_week", ofDate(date -> date.getDayOfWeek().getValue() % 7));
    bodies.put("day_of_month", ofDate(LocalDate::getDayOfMonth));
    bodies.put("day_of_year", ofDate(LocalDate::getDayOfYear));
    bodies.put("days_in_month", ofDate(LocalDate::lengthOfMonth));
    bodies.put("month", ofDate(LocalDate::getMonthValue));
    bodies.put("year", ofDate(LocalDate::getYear));
  }

  private static long seconds(double seconds) {
    return (long) seconds;
  }

  /** Returns the number of whole units elapsed within the current period. */
  private static double part(double seconds, long period, long unit) {
    return Math.floorDiv(Math.floorMod(seconds(seconds), period), unit);
  }

  private static Body ofDate(ToIntFunction<LocalDate> part) {
    return of(
        seconds -> {
          long day = Math.floorDiv(seconds(seconds), SECONDS_PER_DAY);
          return ChronoField.EPOCH_DAY.range().isValidValue(day)
              ? part.applyAsInt(LocalDate.ofEpochDay(day))
              : Double.NaN;
        });
  }

  /**
   * Extracts a field from the given times or the evaluation time. An out-of-range value yields NaN,
   * whereas Go's result depends on the CPU.
   */
  private static Body of(DoubleUnaryOperator part) {
    return (call, steps, evaluator) -> {
      Vector times =
          call.arguments().isEmpty()
              ? MathFunctions.times(steps, evaluator)
              : evaluator.vector(call.arguments().get(0), steps);
      return Functions.mapped(
          times,
          evaluator.newColumns(),
          value -> Math.abs(value) < MAX_SECONDS ? part.applyAsDouble(value) : Double.NaN);
    };
  }
}
