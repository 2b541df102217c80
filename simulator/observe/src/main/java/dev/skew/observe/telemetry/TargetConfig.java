package dev.skew.observe.telemetry;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Scrape settings of one target.
 *
 * @param identity distinguishes targets that relabeling made equal, and determines the scrape
 *     offset
 * @param honorLabels whether an exporter's label wins over a target label of the same name
 * @param metricRelabeling returns no labels to drop a series, and throws {@link
 *     IllegalArgumentException} to fail the scrape
 */
public record TargetConfig(
    Labels identity,
    long intervalNanos,
    long timeoutNanos,
    boolean honorLabels,
    Optional<UnaryOperator<Labels>> metricRelabeling) {

  /** Applies metric relabeling, if there is any. */
  public Labels relabel(Labels series) {
    return metricRelabeling.map(steps -> steps.apply(series)).orElse(series);
  }
}
