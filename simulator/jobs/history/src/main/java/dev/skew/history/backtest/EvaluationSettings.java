package dev.skew.history.backtest;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.Labels;
import dev.skew.runs.job.MemoryLimit;
import java.util.Map;

/**
 * The settings of the Prometheus server that a backtest imitates.
 *
 * @param intervalMillis the global {@code evaluation_interval}
 * @param externalLabels visible to templates, and added to alerts before routing
 * @param evaluatesRecordingRules false to read only the stored output of recording rules
 */
public record EvaluationSettings(
    Mode mode,
    long intervalMillis,
    long lookbackMillis,
    Labels externalLabels,
    boolean evaluatesRecordingRules) {
  public static final EvaluationSettings DEFAULT =
      new EvaluationSettings(Mode.V3, 60_000, 300_000, Labels.EMPTY, true);

  EvaluationSettings withLookback(long millis) {
    return new EvaluationSettings(
        mode, intervalMillis, millis, externalLabels, evaluatesRecordingRules);
  }

  /** Adds those of some external labels that the server does not set. */
  public EvaluationSettings withDefaultLabels(Labels defaults) {
    Map<String, String> labels = defaults.toMap();
    externalLabels.forEach(labels::put);
    return new EvaluationSettings(
        mode, intervalMillis, lookbackMillis, Labels.of(labels), evaluatesRecordingRules);
  }

  public PromqlEngine engine(MemoryLimit memory) {
    PromqlOptions.Limits limits =
        new PromqlOptions.Limits(PromqlOptions.Limits.DEFAULT.points(), memory.querySamples());
    return new PromqlEngine(new PromqlOptions(mode, false, lookbackMillis, intervalMillis, limits));
  }
}
