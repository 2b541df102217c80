package dev.skew.rehearse.adopt;

import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.world.meter.Signal;

/**
 * A binding that nothing but the name and the use of a metric supports.
 *
 * @param metric the metric, without the suffixes of a histogram
 * @param reason what it is taken to mean
 * @param yaml the entry of a profile that confirms it; empty if the profile has the entry, and only
 *     its {@code assumed} has to be removed
 * @param unplannedYaml the YAML without the name that the automatic plan gives to the service
 */
public record AssumedBinding(
    String metric, Signal signal, String reason, String yaml, String unplannedYaml) {

  /** A comment for the entries that name a service of the automatic plan. */
  public static final String PLANNED_SERVICE =
      "# %s stands for your service in the automatic plan. With your own scenario, use its names."
          .formatted(ExampleSignals.SERVER);

  /** A binding that names no service of the automatic plan. */
  public AssumedBinding(String metric, Signal signal, String reason, String yaml) {
    this(metric, signal, reason, yaml, yaml);
  }

  public boolean namesPlannedService() {
    return !yaml.equals(unplannedYaml);
  }

  /** This binding for a report in which nothing is simulated. */
  public AssumedBinding withoutPlan() {
    return new AssumedBinding(metric, signal, reason, unplannedYaml);
  }
}
