package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Optional;

/**
 * A scrape job.
 *
 * @param intervalMillis empty if it is not stated
 * @param otherLabels why its series can have other target labels than those of {@code targets}
 * @param settings its entry of {@code scrape_configs}
 * @param sightings the objects of the repository that it may discover, or else those that it
 *     rejects
 * @param isActive no if the operator does not select or accept the resource that defines it
 */
public record ScrapeConfig(
    String name,
    Origin origin,
    Optional<Long> intervalMillis,
    String path,
    List<Target> targets,
    Relabeling metricRelabeling,
    boolean honorsLabels,
    Optional<Fact> otherLabels,
    Optional<ConfigFile> settings,
    List<Sighting> sightings,
    Conclusion isActive) {

  public ScrapeConfig with(List<Target> otherTargets, Conclusion isRun) {
    return new ScrapeConfig(
        name,
        origin,
        intervalMillis,
        path,
        otherTargets,
        metricRelabeling,
        honorsLabels,
        otherLabels,
        settings,
        sightings,
        isRun);
  }

  public Part part() {
    return new Part(Part.Kind.JOB, origin, name);
  }

  public static Optional<Long> interval(String text) {
    try {
      return Optional.of(Durations.parse(text)).filter(millis -> millis > 0);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * The labels with which the series of a metric are stored. Only the exporter knows the further
   * ones.
   */
  public Relabeling.Result seriesOf(String metric, Target target) {
    if (isOfScrape(metric)) {
      return new Relabeling.Result(target.labels(), Optional.empty(), /* mayBeDropped= */ false);
    }
    PartialLabels labels = target.labels();
    PartialLabels present =
        labels
            .keeping(labels.names().stream().filter(name -> !labels.lacks(name)).toList())
            .opened();
    boolean isNameKnown = !metric.isEmpty() && !metricRelabeling.mayRenameMetrics();
    return metricRelabeling.apply(isNameKnown ? present.with(Labels.NAME, metric) : present);
  }

  /** The step of metric relabeling that removes a label from all series of a metric. */
  public Optional<Origin> stepThatRemoves(String label, String metric) {
    return isOfScrape(metric)
        ? Optional.empty()
        : metricRelabeling.stepThatRemoves(label, PartialLabels.ANY);
  }

  /** The step of metric relabeling that leaves all samples without a metric name. */
  public Optional<Origin> stepThatRemovesNames() {
    return metricRelabeling.mayRenameMetrics()
        ? Optional.empty()
        : metricRelabeling.stepThatRemoves(Labels.NAME, PartialLabels.NONE);
  }

  /** Whether a target stands for what an exporter tests, even if the files do not list that. */
  public boolean probes(Target target) {
    return target.probedUrl().isPresent()
        || (target.address().isPresent()
            && settings.stream()
                .flatMap(each -> each.items("relabel_configs").stream())
                .anyMatch(step -> step.mentions(Target.PROBED)));
  }

  /** Whether it asks for the status page of a web server, which Prometheus cannot parse. */
  public boolean readsStatusPage() {
    return path.matches("/((nginx|stub|basic)_status|server-status)/?");
  }

  /** Whether Prometheus itself writes a metric for each target. */
  public static boolean isOfScrape(String metric) {
    return metric.equals("up")
        || metric.equals("scrape_duration_seconds")
        || metric.equals("scrape_series_added")
        || metric.startsWith("scrape_samples_");
  }
}
