package dev.skew.system.postgres.metrics;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.lint.MetricFacts;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.monitor.TargetSource;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The three scrape targets of a database host. */
public interface PostgresMonitoring extends TargetSource, MetricFacts {
  /** The port of postgres_exporter. */
  int METRICS_PORT = 9187;

  @Override
  default List<ScrapeJob> jobs() {
    return Stream.of(ScrapedProgram.values()).map(ScrapedProgram::job).toList();
  }

  @Override
  default boolean isScraped(ScrapeJob job, Scenario scenario) {
    return ScrapedProgram.of(job).orElseThrow().runsIn(scenario);
  }

  @Override
  default Targets targets(Cluster cluster, MetricSettings names) {
    List<ScrapeEndpoint> endpoints = new ArrayList<>();
    for (Topology.Node node : cluster.scenario().topology().withRole(name())) {
      Cluster.Host host = Objects.requireNonNull(cluster.hostIfMachine(node.id()));
      MachineClock clock = new MachineClock(cluster.queue(), cluster.clocks().of(node.id()));
      for (DiscoveredTarget target : DiscoveredTarget.of(cluster.scenario(), node)) {
        ScrapedProgram.of(target.job())
            .map(program -> program.page(names.versionOf(target.job())))
            .ifPresent(
                page ->
                    endpoints.add(
                        new Endpoint(target, page, host.handle(), page.exporter(host, clock))));
      }
    }
    return Targets.of(endpoints);
  }

  @Override
  default List<Labels> exampleSeries(ScrapeJob job, String version) {
    return ScrapedProgram.of(job)
        .map(program -> program.page(version).exampleSeries().toList())
        .orElse(List.of());
  }

  @Override
  default String knownMetrics() {
    return BundledText.read(getClass(), "known-metrics.txt");
  }

  @Override
  default Optional<String> explainAbsence(Labels wanted) {
    return Stream.of(ScrapedProgram.values())
        .flatMap(each -> each.explainAbsence(wanted).stream())
        .findFirst();
  }
}
