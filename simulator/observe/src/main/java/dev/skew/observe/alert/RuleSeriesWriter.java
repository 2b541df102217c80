package dev.skew.observe.alert;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import java.util.LinkedHashSet;
import java.util.Set;

/** Writes the series of one rule, and marks those that it no longer returns as stale. */
final class RuleSeriesWriter {

  private final Rule rule;
  private final SampleAppender sink;
  private final long offsetMillis;
  private Set<Labels> previous = new LinkedHashSet<>();
  private Set<Labels> current = new LinkedHashSet<>();

  /**
   * @param offsetMillis subtracted from the timestamp of each sample
   */
  RuleSeriesWriter(Rule rule, SampleAppender sink, long offsetMillis) {
    this.rule = rule;
    this.sink = sink;
    this.offsetMillis = offsetMillis;
  }

  void append(Labels series, long atMillis, double value) {
    current.add(series);
    previous.remove(series);
    sink.append(series, atMillis - offsetMillis, value);
  }

  /** Ends a successful evaluation. */
  void endEvaluation(long atMillis) {
    previous.forEach(series -> sink.append(series, atMillis - offsetMillis, Samples.STALE));
    previous.clear();
    Set<Labels> empty = previous;
    previous = current;
    current = empty;
    sink.onEvaluated(rule, atMillis - offsetMillis);
  }

  boolean isEmpty() {
    return previous.isEmpty();
  }
}
