package dev.skew.rehearse.scenario;

import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.ScrapeSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The scrape settings that a profile gives for one job or for all of them.
 *
 * @param name empty for the default job name
 * @param labels target labels, whose values may contain placeholders; an empty value removes a
 *     label
 * @param staticTargets whether a server that leaves its group stays a target
 */
public record JobSettings(
    String name,
    Optional<Duration> interval,
    Optional<Duration> timeout,
    Optional<Boolean> honorLabels,
    Map<String, String> labels,
    List<RelabelConfig> relabeling,
    List<RelabelConfig> metricRelabeling,
    Optional<Boolean> staticTargets,
    Scraping scraping) {
  static final JobSettings NONE = named("");

  public JobSettings {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    relabeling = List.copyOf(relabeling);
    metricRelabeling = List.copyOf(metricRelabeling);
  }

  /** Creates settings for targets that are scraped directly. */
  public JobSettings(
      String name,
      Optional<Duration> interval,
      Optional<Duration> timeout,
      Optional<Boolean> honorLabels,
      Map<String, String> labels,
      List<RelabelConfig> relabeling,
      List<RelabelConfig> metricRelabeling,
      Optional<Boolean> staticTargets) {
    this(
        name,
        interval,
        timeout,
        honorLabels,
        labels,
        relabeling,
        metricRelabeling,
        staticTargets,
        Scraping.INHERITED);
  }

  /** Creates settings without a choice of static targets. */
  public JobSettings(
      String name,
      Optional<Duration> interval,
      Optional<Duration> timeout,
      Optional<Boolean> honorLabels,
      Map<String, String> labels,
      List<RelabelConfig> relabeling,
      List<RelabelConfig> metricRelabeling) {
    this(
        name,
        interval,
        timeout,
        honorLabels,
        labels,
        relabeling,
        metricRelabeling,
        Optional.empty());
  }

  static JobSettings named(String name) {
    return new JobSettings(
        name, Optional.empty(), Optional.empty(), Optional.empty(), Map.of(), List.of(), List.of());
  }

  static JobSettings defaultsOf(ScrapeJob job) {
    Optional<Boolean> honor = Optional.of(job.describesOthers());
    return new JobSettings(
        job.label(), Optional.empty(), Optional.empty(), honor, Map.of(), List.of(), List.of());
  }

  /** These settings on top of a base: labels are merged, and the base relabels first. */
  JobSettings over(JobSettings base) {
    Map<String, String> merged = new TreeMap<>(base.labels);
    merged.putAll(labels);
    Optional<Duration> inheritedTimeout =
        base.timeout.map(
            inherited -> Collections.min(List.of(inherited, interval.orElse(inherited))));
    return new JobSettings(
        name.isEmpty() ? base.name : name,
        interval.or(base::interval),
        timeout.or(() -> inheritedTimeout),
        honorLabels.or(base::honorLabels),
        merged,
        Stream.concat(base.relabeling.stream(), relabeling.stream()).toList(),
        Stream.concat(base.metricRelabeling.stream(), metricRelabeling.stream()).toList(),
        staticTargets.or(base::staticTargets),
        scraping.over(base.scraping));
  }

  JobSettings scraped() {
    return scraping.hasMetrics()
        ? this
        : with(
            new Scraping(
                Optional.empty(),
                scraping.exporter(),
                scraping.viaService(),
                Optional.empty(),
                scraping.source()));
  }

  JobSettings with(Scraping other) {
    return new JobSettings(
        name,
        interval,
        timeout,
        honorLabels,
        labels,
        relabeling,
        metricRelabeling,
        staticTargets,
        other);
  }

  /** The scrape interval, or its default. */
  public long intervalNanos() {
    return interval.map(Duration::toNanos).orElse(ScrapeSettings.DEFAULT.intervalNanos());
  }

  /** The scrape timeout. Its default is capped at the interval. */
  public long timeoutNanos() {
    return timeout
        .map(Duration::toNanos)
        .orElse(Math.min(intervalNanos(), ScrapeSettings.DEFAULT.timeoutNanos()));
  }
}
