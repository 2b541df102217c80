package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Keyword;
import java.util.Optional;

/**
 * Whether and how Prometheus reaches the targets of a job. An empty value is inherited. Its type is
 * not part of the Java API.
 *
 * @param viaService whether pods are discovered through their Service
 * @param responds when a scrape succeeds, if that does not follow from the simulated machine
 * @param source how the job is known
 */
public record Scraping(
    Optional<Boolean> scraped,
    Optional<SeparateExporter> exporter,
    Optional<Boolean> viaService,
    Optional<Responds> responds,
    Source source) {
  /** The value of the key {@code source} for a job that no file or server states. */
  public static final String ASSUMED = "assumed";

  static final Scraping INHERITED =
      new Scraping(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Source.INHERITED);

  /**
   * A program that is scraped in place of a service, and that answers while the service is down.
   *
   * @param upMetric is 1 while the service answers it; empty if it has no such metric
   */
  public record SeparateExporter(String upMetric) {}

  /** When the targets of a job answer a scrape. */
  public enum Responds implements Keyword {
    /** Also while their simulated machine is off, because they really run on another. */
    ALWAYS,
    /** They have no metrics page, so {@code up} is 0. */
    NEVER
  }

  /** Whether anything shows that a job exists. */
  public enum Basis {
    INHERITED,
    ASSUMED,
    STATED
  }

  /**
   * How a job is known.
   *
   * @param text the value of the key {@code source}; for a stated job, its file and line or server
   */
  public record Source(Basis basis, String text) {
    static final Source INHERITED = new Source(Basis.INHERITED, "");

    static Source parse(String text) {
      if (text.isEmpty()) {
        return INHERITED;
      }
      return new Source(text.equals(ASSUMED) ? Basis.ASSUMED : Basis.STATED, text);
    }
  }

  public boolean isScraped() {
    return scraped.orElse(true);
  }

  /** Whether Prometheus has other series of the targets than those about their scrapes. */
  public boolean hasMetrics() {
    return isScraped() && !responds.equals(Optional.of(Responds.NEVER));
  }

  public boolean isAssumed() {
    return source.basis() == Basis.ASSUMED;
  }

  public boolean isStated() {
    return source.basis() == Basis.STATED;
  }

  Scraping over(Scraping base) {
    return new Scraping(
        scraped.or(base::scraped),
        exporter.or(base::exporter),
        viaService.or(base::viaService),
        responds.or(base::responds),
        source.basis() == Basis.INHERITED ? base.source : source);
  }
}
