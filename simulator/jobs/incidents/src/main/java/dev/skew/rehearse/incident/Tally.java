package dev.skew.rehearse.incident;

import dev.skew.rehearse.meter.Units;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The simulated requests of a period.
 *
 * @param slow the requests that took over half the recorded latency; null if the record has none
 * @param hasImpact whether they fared worse than before the fault
 */
public record Tally(
    long total, long failed, double failedShare, @Nullable Long slow, boolean hasImpact) {

  /** The rounded means of several runs. */
  public static Tally mean(List<Tally> runs) {
    Long slow =
        runs.get(0).slow == null
            ? null
            : (Long) Math.round(mean(runs, each -> (double) (each.affected() - each.failed)));
    return new Tally(
        Math.round(mean(runs, each -> (double) each.total)),
        Math.round(mean(runs, each -> (double) each.failed)),
        mean(runs, Tally::failedShare),
        slow,
        runs.stream().anyMatch(Tally::hasImpact));
  }

  private static double mean(List<Tally> runs, ToDoubleFunction<Tally> figure) {
    return runs.stream().mapToDouble(figure).average().orElseThrow();
  }

  /** The number of requests that failed or were slow. */
  public long affected() {
    return failed + (slow == null ? 0 : slow);
  }

  public String describe() {
    return "%s of %s requests failed (%s)".formatted(failed, total, Units.percent(failedShare))
        + (slow == null ? "" : " and " + slow + " were slow");
  }
}
