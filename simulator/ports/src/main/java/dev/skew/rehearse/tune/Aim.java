package dev.skew.rehearse.tune;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.tune.rule.Trend;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The selectors whose series a fault moves. Patterns are regular expressions for a whole name.
 *
 * @param signal matches the signal that the metric is bound to, which is empty if there is none
 * @param job matches the default scrape job
 * @param when the change that must make the rule fire; empty for any change of a value
 * @param selects the selector must match a series with these labels or, for a signal, attributes
 * @param rejects the selector must match no such series; empty for no condition
 * @param isFallback whether the aim applies only to rules at which nothing else is aimed
 * @param growsPerSecond how fast the fault moves the value; 0 if it does so at once
 * @param growsPerRequest how far each request that the plan sends moves the value
 * @param unless matches the metrics that the rule must not read; empty for no condition
 * @param form how the rule must use the series; the key {@code as}
 */
public record Aim(
    String metric,
    String signal,
    String job,
    Part part,
    Optional<Trend> when,
    Map<String, String> selects,
    Map<String, String> rejects,
    boolean isFallback,
    double growsPerSecond,
    double growsPerRequest,
    Optional<String> unless,
    Form form) {

  public Aim(
      String metric,
      String signal,
      String job,
      Part part,
      Optional<Trend> when,
      Map<String, String> selects,
      Map<String, String> rejects,
      boolean isFallback,
      double growsPerSecond,
      double growsPerRequest) {
    this(
        metric,
        signal,
        job,
        part,
        when,
        selects,
        rejects,
        isFallback,
        growsPerSecond,
        growsPerRequest,
        Optional.empty(),
        Form.ANY);
  }

  /** How a rule uses a series. */
  public enum Form implements Keyword {
    ANY,
    /** The rule divides the series by others of the same signal, such as errors by all requests. */
    SHARE,
    /** The rule compares the series with 0, so a single event should fire it. */
    NONZERO
  }

  /** What a selector reads of a histogram. Any other metric is a count. */
  public enum Part implements Keyword {
    ANY,
    COUNT,
    DURATION
  }

  /** Whether the fault causes a change that makes a rule fire. */
  public boolean causes(Trend trend) {
    if (when.isEmpty()) {
      return trend != Trend.ABSENT && trend != Trend.PREDICTED;
    }
    return when.get() == trend
        || (trend == Trend.DIFFERS && List.of(Trend.RISES, Trend.FALLS).contains(when.get()));
  }
}
