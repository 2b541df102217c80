package dev.skew.rehearse.scenario;

import java.util.Optional;

/**
 * Whether and how Prometheus reaches the targets of a job. An empty value is inherited. Its type is
 * not part of the Java API.
 *
 * @param viaService whether pods are discovered through their Service
 * @param source the place that states the job, or {@link #ASSUMED}
 */
public record Scraping(
    Optional<Boolean> scraped,
    Optional<SeparateExporter> exporter,
    Optional<Boolean> viaService,
    String source) {
  public static final String ASSUMED = "assumed";
  static final Scraping INHERITED =
      new Scraping(Optional.empty(), Optional.empty(), Optional.empty(), "");

  /**
   * A program that is scraped in place of a service, and that answers while the service is down.
   *
   * @param upMetric is 1 while the service answers it; empty if it has no such metric
   */
  public record SeparateExporter(String upMetric) {}

  public boolean isScraped() {
    return scraped.orElse(true);
  }

  public boolean isAssumed() {
    return source.equals(ASSUMED);
  }

  public boolean isStated() {
    return !source.isEmpty() && !isAssumed();
  }

  Scraping over(Scraping base) {
    return new Scraping(
        scraped.or(base::scraped),
        exporter.or(base::exporter),
        viaService.or(base::viaService),
        source.isEmpty() ? base.source : source);
  }
}
