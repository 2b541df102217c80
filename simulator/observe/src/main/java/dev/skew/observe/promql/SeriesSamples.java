package dev.skew.observe.promql;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;

/**
 * A series and its samples.
 *
 * @param dropsName whether the metric name is dropped at the end of the query
 */
record SeriesSamples(Labels labels, Samples samples, boolean dropsName) {

  /** Removes stale markers, which range selectors ignore. */
  SeriesSamples withoutStale() {
    return new SeriesSamples(labels, samples.withoutStale(), dropsName);
  }
}
