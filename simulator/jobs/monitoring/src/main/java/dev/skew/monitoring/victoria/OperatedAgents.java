package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.operator.Monitor;
import dev.skew.monitoring.operator.MonitorJobs;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.ruler.DataSources;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.KubernetesDiscovery;
import dev.skew.monitoring.scrape.ScrapeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The VMAgents of a repository, and the databases to which they write. */
final class OperatedAgents {
  private static final String DEFAULT_INTERVAL = "30s";

  private final Deployment deployment;
  private final Selection selection;
  private final KubernetesDiscovery discovery;
  private final MonitorJobs generator;
  private final List<Objection> objections;
  private final List<Monitor> monitors = new ArrayList<>();
  private final List<Agent> agents = new ArrayList<>();

  private record Agent(Manifest resource, PrometheusServer server) {
    boolean writesTo(Manifest database) {
      return resource.equals(database)
          || resource.file().items("spec", "remoteWrite").stream()
              .flatMap(each -> Address.parse(each.text("url")).stream())
              .anyMatch(address -> isServiceOf(database, address));
    }
  }

  OperatedAgents(
      Deployment deployment,
      Selection selection,
      KubernetesDiscovery discovery,
      List<Objection> objections) {
    this.deployment = deployment;
    this.selection = selection;
    this.objections = objections;
    this.discovery = discovery;
    this.generator = new MonitorJobs(deployment, discovery);
    selection.all("VMAgent", "VMSingle").stream()
        .filter(OperatedAgents::scrapes)
        .forEach(each -> agents.add(new Agent(each, server(each))));
  }

  /** A VMSingle scrapes only on request. */
  private static boolean scrapes(Manifest agent) {
    return agent.kind().equals("VMSingle")
        ? agent.file().isFalse("spec", "ingestOnlyMode")
        : !agent.file().isTrue("spec", "ingestOnlyMode");
  }

  List<PrometheusServer> servers() {
    return agents.stream().map(Agent::server).toList();
  }

  List<Monitor> monitors() {
    return monitors;
  }

  /**
   * Leaves out a database to which no agent writes directly, because a proxy can lie between them.
   */
  List<DataSources.Store> stores() {
    return selection.all("VMSingle", "VMCluster").stream()
        .map(this::store)
        .filter(each -> !each.writers().isEmpty())
        .toList();
  }

  private DataSources.Store store(Manifest database) {
    Origin origin = database.file().origin();
    // Each environment can have an agent of the same name.
    Map<String, List<Agent>> byName =
        agents.stream()
            .filter(each -> each.writesTo(database))
            .collect(
                Collectors.groupingBy(
                    each -> each.resource.name(), TreeMap::new, Collectors.toList()));
    List<PrometheusServer> writers =
        byName.values().stream()
            .flatMap(
                namesakes ->
                    FileNames.nearest(
                        origin.source(), namesakes, each -> each.resource.file().origin().source())
                        .stream())
            .map(Agent::server)
            .toList();
    return new DataSources.Store(origin, address -> isServiceOf(database, address), writers);
  }

  private static boolean isServiceOf(Manifest database, Address address) {
    Stream<String> components =
        database.kind().equals("VMSingle")
            ? Stream.of("vmsingle")
            : Stream.of("vminsert", "vmselect");
    return components.anyMatch(
        each -> (address.host() + ".").startsWith(each + "-" + database.name() + "."));
  }

  private PrometheusServer server(Manifest agent) {
    ConfigFile spec = agent.spec();
    List<ScrapeConfig> jobs = new ArrayList<>();
    for (ScrapeKind kind : ScrapeKind.values()) {
      for (Manifest resource : kind.resources(selection)) {
        jobs.addAll(
            jobsOf(
                new ScrapeTranslation(
                    kind, resource, spec.items(kind.prefix() + "RelabelTemplate")),
                agent));
      }
    }
    Stream.concat(
            spec.part("inlineScrapeConfig").stream()
                .flatMap(text -> Repository.parse(text, text.text()).stream()),
            entry(spec, "additionalScrapeConfigs").stream())
        .flatMap(list -> list.items().stream())
        .forEach(job -> jobs.add(readJob(job, spec)));
    objections.addAll(
        ResourceKeys.unknownIn(agent, jobs.stream().map(ScrapeConfig::part).toList()));
    return output(spec).server(spec.origin(), jobs, true, List.of(), Optional.empty());
  }

  private List<ScrapeConfig> jobsOf(ScrapeTranslation translation, Manifest agent) {
    Manifest resource = translation.resource();
    ConfigFile spec = agent.spec();
    String prefix = translation.kind().prefix();
    Conclusion isSelected = selection.selects(agent, prefix, resource);
    List<ScrapeConfig> jobs;
    if (translation.hasCounterpart()) {
      Monitor monitor = generator.of(translation.asMonitor(), spec, prefix, isSelected);
      monitors.add(monitor);
      jobs = monitor.jobs();
    } else {
      jobs =
          translation
              .asJobs(deployment.overlays().namespaceOf(resource).orElse("${NAMESPACE}"))
              .stream()
              .map(job -> readJob(job, spec))
              .map(job -> job.with(job.targets(), isSelected))
              .toList();
      monitors.add(new Monitor(resource, List.of(), jobs, List.of(), isSelected));
    }
    if (!translation.isConverted() && isSelected.isPossible()) {
      objections.addAll(
          ResourceKeys.unknownIn(resource, jobs.stream().map(ScrapeConfig::part).toList()));
    }
    return jobs;
  }

  private ScrapeConfig readJob(ConfigFile job, ConfigFile spec) {
    return AgentOutput.readJob(
        job, ScrapeConfig.interval(spec.textOr("scrapeInterval", DEFAULT_INTERVAL)), discovery);
  }

  private List<ConfigFile> entry(ConfigFile spec, String key) {
    return spec.has(key)
        ? deployment
            .repository()
            .entry(spec.text(key, "name"), spec.text(key, "key"), spec.origin())
        : List.of();
  }

  private AgentOutput output(ConfigFile spec) {
    String ownLabel =
        spec.part("externalLabelName")
            .or(() -> spec.part("vmAgentExternalLabelName"))
            .map(ConfigFile::text)
            .orElse("prometheus");
    List<ConfigFile> steps =
        Stream.of("globalScrapeMetricRelabelConfigs", "inlineRelabelConfig")
            .flatMap(key -> spec.items(key).stream())
            .toList();
    // A destination that gets only some series is usually a second one, which no rule queries.
    Conclusion hasFullDestination =
        spec.items("remoteWrite").stream()
            .map(
                each ->
                    ResourceKeys.lacks(
                        each, "urlRelabelConfig", "inlineUrlRelabelConfig", "streamAggrConfig"))
            .reduce(Conclusion::or)
            .orElse(Conclusion.YES);
    return new AgentOutput(
        spec.labels("externalLabels")
            .overriddenBy(spec.labels("remoteWriteSettings", "label"))
            .withUnknown(List.of(ownLabel)),
        RelabelSteps.read(steps),
        ResourceKeys.lacks(
                spec,
                "relabelConfig",
                "globalScrapeRelabelConfigs",
                "streamAggrConfig",
                "scrapeClasses",
                "daemonSetMode")
            .and(hasFullDestination));
  }
}
