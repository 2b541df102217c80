package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.CollectorChoice;
import dev.skew.monitoring.scrape.DefinedMetric;
import dev.skew.monitoring.scrape.DefinedMetric.Exporter;
import dev.skew.monitoring.scrape.Target;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which metrics in the settings of exporters can reach a server. */
public final class ServedDefinitions {
  private static final String MODULE_LABEL = "__param_module";

  private final Wiring wiring;
  private final Scrapes scrapes;
  private final IdentityHashMap<Target, List<Container>> podContainers =
      new IdentityHashMap<>(); // never iterated

  public ServedDefinitions(PrometheusServer server, Wiring wiring) {
    this(new Scrapes(server, new TargetPrograms(wiring.hosts())), wiring);
  }

  ServedDefinitions(Scrapes scrapes, Wiring wiring) {
    this.wiring = wiring;
    this.scrapes = scrapes;
  }

  /**
   * The definitions of a metric that one of the selected targets may serve. Any application may run
   * the JMX exporter as an agent.
   */
  public List<DefinedMetric> of(String metric, List<LabelMatcher> matchers) {
    return served(metric, matchers, /* presumesAgents= */ true);
  }

  /** Like {@link #of}, but an application must show that it runs the JMX exporter. */
  public List<DefinedMetric> withoutPresumedAgents(String metric, List<LabelMatcher> matchers) {
    return served(metric, matchers, /* presumesAgents= */ false);
  }

  private List<DefinedMetric> served(
      String metric, List<LabelMatcher> matchers, boolean presumesAgents) {
    return wiring.exporterSettings().definitionsOf(metric).stream()
        .filter(
            definition ->
                scrapes.select(matchers, /* isOfScrape= */ false).stream()
                    .anyMatch(scrape -> mayServe(scrape, definition, presumesAgents)))
        .toList();
  }

  private boolean mayServe(Scrape scrape, DefinedMetric definition, boolean presumesAgents) {
    if (scrape.program().exporter().isPresent() || !mayRequest(scrape, definition)) {
      return false;
    }
    boolean mayRunExporter =
        definition.exporter().seemsToRunAt(scrape.target(), scrape.program())
            || (presumesAgents
                && definition.exporter() == Exporter.JMX
                && scrape.program().role() == TargetPrograms.Role.APPLICATION);
    List<CollectorChoice> choices = wiring.exporterSettings().collectorChoices();
    List<Container> containers = containersAt(scrape.target(), definition.exporter());
    if (containers.isEmpty()) {
      return mayRunExporter && mayCollect(definition, choices, List.of());
    }
    return containers.stream()
        .map(container -> new ExporterFiles(container, wiring))
        .filter(
            files ->
                (mayRunExporter || files.showsExporter(definition.exporter()))
                    ? files.mayLoad(definition)
                    : files.mount(definition))
        .anyMatch(
            files -> mayCollect(definition, files.choices(), files.pathsOf(definition.file())));
  }

  /** The containers at a target. In a pod, one that is named after the exporter is preferred. */
  private List<Container> containersAt(Target target, Exporter exporter) {
    List<Container> services = wiring.hosts().of(target);
    if (!services.isEmpty()) {
      return services;
    }
    List<Container> inPods = podContainers.computeIfAbsent(target, this::containersInPodsAt);
    List<Container> exporters =
        inPods.stream().filter(each -> exporter.isNamedBy(each.program())).toList();
    return exporters.isEmpty() ? inPods : exporters;
  }

  /** A chart fills its ConfigMaps from other files, so its workloads are left out. */
  private List<Container> containersInPodsAt(Target target) {
    Stream<Manifest> named =
        target.address().stream()
            .flatMap(
                address -> wiring.cluster().named(address.host().split("\\.", -1)[0]).stream());
    List<Manifest> workloads =
        target
            .workload()
            .map(Stream::of)
            .orElse(named)
            .flatMap(object -> wiring.cluster().workloadsOf(object).stream())
            .filter(workload -> !workload.isGenerated())
            .toList();
    return wiring.containers().stream()
        .filter(each -> each.workload().filter(workloads::contains).isPresent())
        .toList();
  }

  /** Whether a scrape may ask the JSON exporter for the module of a metric. */
  private boolean mayRequest(Scrape scrape, DefinedMetric definition) {
    Optional<ConfigFile> job = scrape.job().settings();
    if (definition.exporter() != Exporter.JSON || definition.group().isEmpty() || job.isEmpty()) {
      return true;
    }
    String requested = job.get().texts("params", "module").stream().findFirst().orElse("default");
    return requested.equals(definition.group().get())
        || Placeholders.areIn(requested)
        || mayHaveOwnModule(scrape.target(), job.get());
  }

  /** Relabeling and the labels of a target can also set the module. */
  private boolean mayHaveOwnModule(Target target, ConfigFile job) {
    String file = target.origin().source();
    boolean isSetInFileOfTargets =
        !file.equals(job.origin().source())
            && wiring.repository().linesOf(file).stream()
                .anyMatch(line -> line.contains(MODULE_LABEL));
    return isSetInFileOfTargets
        || target.labels().isOpen()
        || job.mentions(MODULE_LABEL)
        || job.items("static_configs").stream().anyMatch(each -> each.has("labels", MODULE_LABEL));
  }

  /**
   * Whether an SQL exporter may run the collector of a metric. If its main settings are not in the
   * repository, it may run any collector.
   *
   * @param paths the paths of the collector's file in the exporter's container
   */
  private static boolean mayCollect(
      DefinedMetric definition, List<CollectorChoice> choices, List<String> paths) {
    if (definition.exporter() != Exporter.SQL
        || definition.group().isEmpty()
        || choices.isEmpty()) {
      return true;
    }
    return choices.stream()
        .filter(choice -> choice.maySelect(definition.group().get()))
        .anyMatch(
            choice ->
                paths.isEmpty()
                    || choice.file().id().equals(definition.file().id())
                    || choice.mayLoad(paths));
  }
}
