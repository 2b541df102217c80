package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.chart.ExporterCharts;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the metrics of kube-state-metrics that its flags or the values of its chart leave out. */
record StateMetrics(PrometheusServer server, Wiring wiring) {
  private static final String PROGRAM = ExporterCharts.STATE_METRICS;

  /** Returns empty unless each kube-state-metrics among the targets lacks the metric. */
  Optional<Presence> check(String metric, List<Scrape> scrapes) {
    Optional<String> resource = StateMetricsFlags.resourceOf(metric);
    if (resource.isEmpty() || scrapes.stream().anyMatch(each -> each.program().isRelay())) {
      return Optional.empty();
    }
    List<List<StateMetricsFlags>> byTarget =
        scrapes.stream()
            .filter(each -> each.program().exporter().equals(KnownExporter.named(PROGRAM)))
            .map(each -> flagsAt(each.target()))
            .toList();
    List<StateMetricsFlags> all = byTarget.stream().flatMap(List::stream).toList();
    List<StateMetricsFlags.Exclusion> exclusions =
        all.stream().flatMap(each -> each.exclusionOf(metric, resource.get()).stream()).toList();
    return all.isEmpty() || byTarget.contains(List.of()) || exclusions.size() < all.size()
        ? Optional.empty()
        : Optional.of(missing(exclusions.get(0), all));
  }

  private Presence missing(StateMetricsFlags.Exclusion exclusion, List<StateMetricsFlags> all) {
    List<Fact> evidence = new ArrayList<>(server.otherSources());
    for (StateMetricsFlags each : all) {
      evidence.add(each.origin().says("configures " + PROGRAM));
      evidence.addAll(each.assumptions());
    }
    return Presence.missing(
        new Presence.Gap(
            Presence.Cause.DROPPED_METRIC,
            MissingRecords.importsSeries(server) ? Level.NOTE : Level.ERROR,
            exclusion.reason(),
            exclusion.fix()),
        evidence);
  }

  /** The flags of each installation that can be behind a target; none unless all are known. */
  private List<StateMetricsFlags> flagsAt(Target target) {
    List<Manifest> objects = Installations.objectsAt(target, wiring);
    List<List<StateMetricsFlags>> found =
        objects.stream().map(each -> each.isGenerated() ? ofCharts(each) : ofPods(each)).toList();
    return found.contains(List.of()) ? List.of() : found.stream().flatMap(List::stream).toList();
  }

  private List<StateMetricsFlags> ofCharts(Manifest service) {
    List<Release> releases =
        wiring.repository().releases().stream()
            .filter(each -> each.origin().equals(service.file().origin()))
            .toList();
    boolean areKnown =
        releases.stream()
            .allMatch(
                each ->
                    each.provenance().doubt().isEmpty()
                        && !each.values().hasTemplatedKeys()
                        && !valuesOf(each).hasTemplatedKeys());
    return areKnown
        ? releases.stream()
            .map(each -> StateMetricsFlags.ofChart(valuesOf(each), each.provenance().assumptions()))
            .toList()
        : List.of();
  }

  private static ConfigFile valuesOf(Release release) {
    return release.chart().equals(PROGRAM) ? release.values() : release.values().section(PROGRAM);
  }

  private List<StateMetricsFlags> ofPods(Manifest object) {
    List<Manifest> workloads = wiring.cluster().workloadsOf(object);
    if (workloads.stream().anyMatch(each -> wiring.overlays().mayPatch(each, "args"))) {
      return List.of();
    }
    return wiring.deployment().containersOf(List.of(object)).stream()
        .filter(each -> each.program().equals(PROGRAM))
        .map(
            each ->
                new StateMetricsFlags(
                    each.arguments(),
                    each.origin(),
                    each.workload().orElseThrow().file().assumptions()))
        .toList();
  }
}
