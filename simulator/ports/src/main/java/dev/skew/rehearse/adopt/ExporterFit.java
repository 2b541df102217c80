package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.ScrapeJob;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How well a version of an exporter suits some rules.
 *
 * @param metrics how many of their selectors name one of its metrics
 * @param labels how many of the labels that those select or group by it has
 */
record ExporterFit(String version, long metrics, long labels) {
  /** The best version of a job's exporter, which is the earliest of equally good ones. */
  static Optional<String> best(ScrapeJob job, Collection<Selection> selections) {
    return job.versions().stream()
        .map(version -> of(version, ReferenceSeries.exposed(job, version), selections))
        .reduce(
            BinaryOperator.maxBy(
                Comparator.comparingLong(ExporterFit::metrics)
                    .thenComparingLong(ExporterFit::labels)))
        .map(ExporterFit::version);
  }

  static ExporterFit of(String version, List<Labels> series, Collection<Selection> selections) {
    Map<String, List<Labels>> byMetric =
        series.stream().collect(Collectors.groupingBy(Labels::metric)); // never iterated
    long metrics = 0;
    long labels = 0;
    for (Selection use : selections) {
      List<Labels> own = byMetric.getOrDefault(use.metric(), List.of());
      metrics += own.isEmpty() ? 0 : 1;
      labels +=
          Stream.concat(use.labels().stream(), use.groupings().stream())
              .filter(
                  label ->
                      !label.equals(Labels.NAME) && own.stream().anyMatch(each -> each.has(label)))
              .count();
    }
    return new ExporterFit(version, metrics, labels);
  }
}
