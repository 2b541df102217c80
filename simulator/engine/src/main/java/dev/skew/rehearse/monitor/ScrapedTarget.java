package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;
import java.util.Optional;

/**
 * A target with the labels that a profile gives it.
 *
 * @param labels the target labels
 */
public record ScrapedTarget(DiscoveredTarget discovered, Labels labels) {
  private static final List<String> IDENTIFYING = List.of("job", "instance", "metrics_path");

  /** The targets of a run. */
  @FunctionalInterface
  public interface Index {
    /** The target that a series was scraped from. */
    Optional<ScrapedTarget> targetOf(Labels series);
  }

  /** The labels that a series shares with its target, and that tell targets apart. */
  static Labels keyOf(Labels series) {
    return series.keeping(IDENTIFYING);
  }
}
