package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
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
   * the JMX exporter as an agent, and a private image may give the StatsD exporter its mapping.
   */
  public List<DefinedMetric> of(String metric, List<LabelMatcher> matchers) {
    return served(metric, matchers, /* presumesOptions= */ true);
  }

  /** Like {@link #of}, but a container must show the option that loads the settings. */
  public List<DefinedMetric> withoutPresumedOptions(String metric, List<LabelMatcher> matchers) {
    return served(metric, matchers, /* presumesOptions= */ false);
  }

  /** Whether a selected target that may serve a definition, or its job, can add a label. */
  public boolean mayAddLabel(String label, DefinedMetric definition, List<LabelMatcher> matchers) {
    return scrapesOf(definition, matchers, /* presumesOptions= */ true)
        .anyMatch(
            scrape ->
                scrape.job().metricRelabeling().mayWrite(label)
                    || !scrape.target().labels().closed().lacks(label));
  }

  private List<DefinedMetric> served(
      String metric, List<LabelMatcher> matchers, boolean presumesOptions) {
    return wiring.exporterSettings().definitionsOf(metric).stream()
        .filter(
            definition -> scrapesOf(definition, matchers, presumesOptions).findAny().isPresent())
        .toList();
  }

  private Stream<Scrape> scrapesOf(
      DefinedMetric definition, List<LabelMatcher> matchers, boolean presumesOptions) {
    return scrapes.select(matchers, /* isOfScrape= */ false).stream()
        .filter(scrape -> mayServe(scrape, definition, presumesOptions));
  }

  private boolean mayServe(Scrape scrape, DefinedMetric definition, boolean presumesOptions) {
    if (scrape.program().exporter().isPresent() || !mayRequest(scrape, definition)) {
      return false;
    }
    Exporter exporter = definition.exporter();
    boolean mayRunExporter =
        exporter.seemsToRunAt(scrape.target(), scrape.program())
            || (presumesOptions
                && exporter == Exporter.JMX
                && scrape.program().role() == TargetPrograms.Role.APPLICATION);
    SqlCollectors collectors = new SqlCollectors(wiring.exporterSettings());
    List<Container> containers = containersAt(scrape.target(), exporter);
    if (containers.isEmpty()) {
      return mayRunExporter && (exporter != Exporter.SQL || collectors.mayRunElsewhere(definition));
    }
    return containers.stream()
        .map(container -> new ExporterFiles(container, wiring))
        .filter(files -> presumesOptions || !files.hasNoMappingFlag(exporter))
        .filter(
            files ->
                (mayRunExporter || files.showsExporter(exporter))
                    ? files.mayLoad(definition)
                    : files.mount(definition))
        .anyMatch(files -> exporter != Exporter.SQL || collectors.mayRunIn(files, definition));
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
            .flatMap(address -> wiring.cluster().servicesAt(address.host()).stream());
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
    if (definition.exporter() != Exporter.JSON || scrape.job().settings().isEmpty()) {
      return true;
    }
    // Discovery can give a target any label, including the one that sets the module.
    Optional<String> requested =
        scrape
            .target()
            .module()
            .filter(any -> !scrape.target().labels().isOpen())
            .map(module -> module.isEmpty() ? "default" : module);
    return requested.isEmpty()
        || definition.group().isEmpty()
        || requested.equals(definition.group());
  }
}
