package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.prometheus.ConfigValidator;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.ScrapeConfigReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Assembles the Prometheus servers that the operator runs. Their cluster can have further monitors.
 */
record OperatorServers(KubernetesDiscovery discovery, List<Objection> objections) {

  /** Stands for the server of the cluster, if the repository defines none. */
  static PrometheusServer standIn(List<Monitor> monitors) {
    Conclusion isLoaded = Conclusion.unknown(Doubt.NO_SERVER);
    return new PrometheusServer(
        Origin.ASSUMED,
        unit -> unit.form() == RuleUnit.Form.RESOURCE ? Optional.of(isLoaded) : Optional.empty(),
        jobsOf(monitors),
        /* hasUnknownJobs= */ true,
        List.of(),
        PrometheusServer.Alerting.UNKNOWN,
        Optional.empty(),
        Optional.empty());
  }

  PrometheusServer of(OperatorSelection selection, List<Monitor> monitors) {
    ConfigFile spec = selection.spec();
    Optional<Long> intervalMillis = MonitorJobs.defaultIntervalMillis(spec);
    Optional<List<ConfigFile>> additional =
        new SecretLists(selection.deployment()).of(spec, "additionalScrapeConfigs");
    List<ConfigFile> plainJobs = additional.orElse(List.of());
    List<ScrapeConfig> jobs = new ArrayList<>(jobsOf(monitors));
    plainJobs.forEach(job -> jobs.add(ScrapeConfigReader.read(job, intervalMillis, discovery)));
    List<Fact> sources = otherSources(spec);
    if (additional.isEmpty()) {
      sources.add(
          spec.originAt("additionalScrapeConfigs").says("adds jobs that these files do not show"));
    }
    PrometheusServer server =
        new PrometheusServer(
            spec.origin(),
            selection,
            jobs,
            /* hasUnknownJobs= */ true,
            sources,
            new OperatedAlerting(selection).compile(),
            Optional.empty(),
            selection.version());
    List<Objection> found =
        new ArrayList<>(ResourceSchema.check(selection.manifest(), selection.version()));
    secondDefaultClass(spec).ifPresent(found::add);
    found.addAll(Hindrances.of(selection));
    found.addAll(new ConfigValidator(selection.version()).jobs(plainJobs, intervalMillis));
    found.forEach(
        each ->
            objections.add(
                each.against(List.of(server.part()))
                    .unless(selection.manifest().provenance().doubt())));
    return server;
  }

  private static List<ScrapeConfig> jobsOf(List<Monitor> monitors) {
    return monitors.stream().flatMap(each -> each.jobs().stream()).toList();
  }

  private static List<Fact> otherSources(ConfigFile spec) {
    List<Fact> sources = new ArrayList<>();
    Stream.of("enableRemoteWriteReceiver", "enableOTLPReceiver")
        .filter(spec::isTrue)
        .forEach(key -> sources.add(spec.originAt(key).says("also accepts pushed series")));
    spec.items("enableFeatures").stream()
        .filter(each -> each.text().endsWith("-write-receiver"))
        .forEach(each -> sources.add(each.origin().says("also accepts pushed series")));
    spec.items("remoteRead")
        .forEach(each -> sources.add(each.origin().says("series can also come from remoteRead")));
    return sources;
  }

  private static Optional<Objection> secondDefaultClass(ConfigFile spec) {
    return spec.items("scrapeClasses").stream()
        .filter(each -> each.isTrue("default"))
        .skip(1)
        .findFirst()
        .map(
            each ->
                Objection.Kind.REFUSED.at(
                    each.origin(),
                    "the Prometheus Operator refuses a second default scrape class",
                    "keep only one default"));
  }
}
