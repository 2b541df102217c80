package dev.skew.observe.telemetry;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A process that is scraped.
 *
 * @param labels {@code job}, {@code instance} and other target labels, which are added to every
 *     series
 * @param exporter provides its metrics if it is reachable
 * @param request determines the outcome of a scrape request at the current time
 * @param config empty to use the settings of the scraper
 */
public record ScrapeTarget(
    Labels labels,
    Exporter exporter,
    Supplier<ScrapeAnswer> request,
    Optional<TargetConfig> config) {

  public ScrapeTarget {
    if (config.isEmpty() && (!labels.has("job") || !labels.has("instance"))) {
      throw new IllegalArgumentException("a target needs a job and an instance, got " + labels);
    }
  }

  /** The labels that identify it to the scraper. Relabeling does not change them. */
  public Labels identity() {
    return config.map(TargetConfig::identity).orElse(labels);
  }

  /** Whether a scrape at the current time receives the metrics before its timeout. */
  public boolean responds() {
    return request.get().isPageWithin(configOr(ScrapeSettings.DEFAULT).timeoutNanos());
  }

  public ScrapeTarget withExporter(Exporter other) {
    return new ScrapeTarget(labels, other, request, config);
  }

  TargetConfig configOr(ScrapeSettings settings) {
    return config.orElseGet(
        () ->
            new TargetConfig(
                labels,
                settings.intervalNanos(),
                settings.timeoutNanos(),
                /* honorLabels= */ false,
                Optional.empty()));
  }
}
