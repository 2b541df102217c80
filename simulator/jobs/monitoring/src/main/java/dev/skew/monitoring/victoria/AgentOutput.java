package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import dev.skew.monitoring.scrape.Target;
import dev.skew.observe.relabel.RelabelConfig;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an agent does to the series of all its jobs. Unlike in Prometheus, rules see the external
 * labels.
 *
 * @param isUnderstood unknown if further settings can change or drop series
 */
record AgentOutput(PartialLabels externalLabels, Relabeling relabeling, Conclusion isUnderstood) {
  /**
   * Reads an entry of {@code scrape_configs}, which can have the relabeling steps of
   * VictoriaMetrics.
   */
  static ScrapeConfig readJob(
      ConfigFile job, Optional<Long> defaultIntervalMillis, KubernetesDiscovery discovery) {
    ConfigFile plain =
        ConfigTree.mapOf(job)
            .with("relabel_configs", RelabelSteps.plain(job.items("relabel_configs")))
            .with("metric_relabel_configs", RelabelSteps.plain(job.items("metric_relabel_configs")))
            .toFile(job);
    return ScrapeConfigReader.read(plain, defaultIntervalMillis, discovery);
  }

  /** An agent as a server that evaluates no rules. */
  PrometheusServer server(
      Origin origin,
      List<ScrapeConfig> jobs,
      boolean hasUnknownJobs,
      List<Fact> otherSources,
      Optional<Container> container) {
    return new PrometheusServer(
        origin,
        unit -> Optional.empty(),
        jobs.stream().map(this::applyTo).toList(),
        hasUnknownJobs,
        otherSources,
        PrometheusServer.Alerting.UNKNOWN,
        container,
        Optional.empty());
  }

  private ScrapeConfig applyTo(ScrapeConfig job) {
    List<Relabeling.Step> steps =
        Stream.concat(job.metricRelabeling().steps().stream(), relabeling.steps().stream())
            .toList();
    Conclusion areStepsKnown =
        steps.stream()
            .filter(step -> step.config().isEmpty())
            .findFirst()
            .map(
                step ->
                    Conclusion.unknown(
                        Doubt.UNINTERPRETED_KEY,
                        step.origin().says("this relabeling step has no equivalent in Prometheus")))
            .orElse(Conclusion.YES);
    return new ScrapeConfig(
        job.name(),
        job.origin(),
        job.intervalMillis(),
        job.path(),
        job.targets().stream().map(this::label).toList(),
        new Relabeling(steps),
        job.honorsLabels(),
        job.otherLabels(),
        job.settings(),
        job.sightings(),
        job.isActive().and(isUnderstood).and(areStepsKnown));
  }

  /** The agent's steps also change {@code up}, which the metric relabeling of a job does not. */
  private Target label(Target target) {
    List<String> written =
        relabeling.steps().stream()
            .flatMap(step -> step.config().stream())
            .map(RelabelConfig::targetLabel)
            .filter(name -> !name.isEmpty() && !name.startsWith("__"))
            .toList();
    return target.withLabels(target.labels().overriddenBy(externalLabels).withUnknown(written));
  }
}
