package dev.skew.setup.draft;

import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.Sighting;
import dev.skew.monitoring.scrape.TargetPrograms;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.setup.read.MonitoringSources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The targets of one Prometheus server, sorted by the parts of a draft that they watch. */
final class StatedScrapes {
  private final PrometheusServer server;
  private final ScrapeMatcher matcher;
  private final TargetPrograms programs;
  private final Map<Node, List<Scrape>> ofServices = new LinkedHashMap<>();
  private final Map<ScrapeJob, List<Scrape>> ofJobs = new TreeMap<>();
  private final Map<Node, KnownExporter> exporters;
  private final List<Scrape> probes = new ArrayList<>();

  /** The targets that could be any part of the system, or pass on its metrics. */
  private final List<Scrape> unexplained = new ArrayList<>();

  /** The jobs whose exporter is a container or a workload of its own. Never iterated. */
  private final Set<ScrapeJob> separateExporters = new HashSet<>();

  private StatedScrapes(PrometheusServer server, ScrapeMatcher matcher, MonitoringSources inputs) {
    this.server = server;
    this.matcher = matcher;
    this.programs = new TargetPrograms(matcher.wiring().hosts());
    this.exporters = matcher.deployedExporters();
    server.jobs().stream()
        .filter(job -> job.isActive().isPossible() && !job.readsStatusPage())
        .sorted(Comparator.comparingInt(job -> inputs.rank(job.origin())))
        .forEach(job -> job.targets().forEach(target -> add(new Scrape(job, target))));
    ofJobs.replaceAll(StatedScrapes::atOwnPath);
  }

  /** An exporter can have several pages, of which a simulated job stands for one. */
  private static List<Scrape> atOwnPath(ScrapeJob job, List<Scrape> scrapes) {
    List<Scrape> own =
        scrapes.stream().filter(each -> each.job().path().equals(job.path())).toList();
    return own.isEmpty() ? scrapes : own;
  }

  /** The server that watches the drafted deployment; empty if the inputs show none. */
  static Optional<StatedScrapes> choose(MonitoringSources inputs, ScrapeMatcher matcher) {
    boolean isInCluster = matcher.nodes().all().stream().anyMatch(Node::isHosted);
    return inputs.servers().stream()
        .filter(each -> !each.jobs().isEmpty() && MonitoringSources.mayRun(each, isInCluster))
        .map(each -> new StatedScrapes(each, matcher, inputs))
        .filter(each -> each.matches() > 0 || each.server.container().isPresent())
        .min(
            Comparator.comparing((StatedScrapes each) -> each.ofServices.isEmpty())
                .thenComparing(each -> !each.server.isRunning())
                .thenComparing(each -> inputs.rank(each.server.origin()))
                .thenComparing(
                    each ->
                        each.server
                            .container()
                            .map(own -> inputs.rank(own.origin()))
                            .orElse(Integer.MAX_VALUE))
                .thenComparing(each -> -each.matches()));
  }

  private int matches() {
    return ofServices.size() + ofJobs.size() + probes.size();
  }

  private void add(Scrape scrape) {
    List<Component> components = matcher.componentsAt(scrape.target());
    Optional<Node> node = matcher.nodeOf(components).or(() -> measuredNode(scrape));
    Optional<KnownExporter> exporter = programs.identify(scrape.job(), scrape.target());
    if (isProbe(scrape, exporter)) {
      probes.add(scrape);
    } else if (node.isPresent()) {
      addDirect(scrape, node.get());
    } else if (exporter.isPresent()) {
      addExporter(scrape, exporter.get(), components);
    } else if (programs.programAt(scrape.job(), scrape.target()).role()
        == TargetPrograms.Role.KUBELET) {
      jobNamed("kubelet").ifPresent(job -> addTo(job, scrape));
    } else if (programs.programAt(scrape.job(), scrape.target()).isRelay()
        || !isKnownProgram(scrape, components)) {
      unexplained.add(scrape);
    }
  }

  /** Other exporters also take their server as a parameter. */
  private static boolean isProbe(Scrape scrape, Optional<KnownExporter> exporter) {
    boolean hasTarget =
        scrape.job().path().equals(ScrapeJob.BLACKBOX.path())
            || scrape.target().probedUrl().filter(url -> url.startsWith("http")).isPresent();
    return hasTarget
        && (exporter.isEmpty() || exporter.equals(KnownExporter.ofMetric("probe_success")));
  }

  /** A server lists its targets by IP address, so only their labels tell the service. */
  private Optional<Node> measuredNode(Scrape scrape) {
    return Stream.of("service", "job")
        .filter(any -> server.isRunning())
        .flatMap(label -> scrape.target().labels().value(label).stream())
        .filter(name -> !name.isEmpty())
        .flatMap(name -> matcher.nodes().find(name).stream())
        .filter(
            node ->
                node.component.namespace().isEmpty()
                    || scrape
                        .target()
                        .labels()
                        .value("namespace")
                        .equals(Optional.of(node.component.namespace())))
        .findFirst();
  }

  /**
   * Whether a target is a program that the draft leaves out, such as a tool or a service of another
   * environment.
   */
  private boolean isKnownProgram(Scrape scrape, List<Component> components) {
    List<String> names =
        Stream.concat(
                components.stream().map(each -> each.name() + " " + each.image()),
                matcher.wiring().hosts().of(scrape.target()).stream()
                    .map(each -> each.name() + " " + each.image()))
            .toList();
    return !names.isEmpty() && names.stream().noneMatch(name -> name.contains("exporter"));
  }

  /** Whether the server watches any drafted service, or is deployed with them. */
  private boolean belongsToDraft() {
    return !ofServices.isEmpty()
        || server
            .container()
            .filter(
                own ->
                    matcher.inventory().components().stream()
                        .anyMatch(each -> each.name().equals(own.name())))
            .isPresent();
  }

  private void addDirect(Scrape scrape, Node node) {
    // These stores have no metrics page, so whatever answers beside them is an exporter.
    Optional<KnownExporter> sidecar =
        KnownExporter.ofServer(node.component.image())
            .filter(each -> node.holdsData() && !each.upMetric().isEmpty());
    if (isOnClientPort(scrape, node)
        && (sidecar.isPresent() || node.carriesMessages() || Pools.isPooled(node.name))) {
      return;
    }
    if (node.role() != Node.Role.SYSTEM) {
      sidecar.ifPresent(each -> exporters.put(node, each));
      ofServices.computeIfAbsent(node, key -> new ArrayList<>()).add(scrape);
      return;
    }

    List<ScrapeJob> jobs = ScrapeJob.ofRole(node.name);
    Optional<ScrapeJob> job =
        scrape.target().workload().isPresent()
            ? Optional.of(jobs.get(0))
            : jobs.stream()
                .filter(
                    each ->
                        scrape
                            .target()
                            .address()
                            .filter(address -> address.port().equals(Integer.toString(each.port())))
                            .isPresent())
                .findFirst();
    job.map(each -> ofJobs.computeIfAbsent(each, key -> new ArrayList<>()))
        .orElse(unexplained)
        .add(scrape);
  }

  private static boolean isOnClientPort(Scrape scrape, Node node) {
    return node.product.isPresent()
        && scrape
            .target()
            .address()
            .filter(each -> each.port().matches("\\d{1,5}"))
            .flatMap(each -> Products.byPort(Integer.parseInt(each.port())))
            .equals(node.product);
  }

  /**
   * Whether a service with an exporter is also the target of another job, which the draft leaves
   * out.
   */
  boolean scrapesServerBesideExporter() {
    return exporters.keySet().stream()
        .anyMatch(
            node ->
                ofServices.getOrDefault(node, List.of()).stream()
                        .map(Scrape::jobLabel)
                        .distinct()
                        .count()
                    > 1);
  }

  private void addExporter(Scrape scrape, KnownExporter exporter, List<Component> running) {
    Optional<Node> watched = matcher.serverOf(exporter, running);
    if (watched.isPresent()) {
      exporters.put(watched.get(), exporter);
      ofServices.computeIfAbsent(watched.get(), key -> new ArrayList<>()).add(0, scrape);
    } else if (!exporter.servers().isEmpty()) {
      unexplained.add(scrape);
    } else {
      Optional<ScrapeJob> job = jobNamed(exporter.title());
      job.ifPresent(each -> addTo(each, scrape));
      job.filter(any -> !running.isEmpty()).ifPresent(separateExporters::add);
    }
  }

  private void addTo(ScrapeJob job, Scrape scrape) {
    ofJobs.computeIfAbsent(job, key -> new ArrayList<>()).add(scrape);
  }

  private static Optional<ScrapeJob> jobNamed(String program) {
    return exporterJobs()
        .filter(
            job -> Pattern.compile(job.pattern(), Pattern.CASE_INSENSITIVE).matcher(program).find())
        .findFirst();
  }

  /** The simulated jobs of machines, data stores and the platform. */
  static Stream<ScrapeJob> exporterJobs() {
    return ScrapeJob.all().stream()
        .filter(
            job ->
                !ScrapeJob.ofServices().contains(job)
                    && !job.equals(ScrapeJob.CLIENT)
                    && !job.equals(ScrapeJob.BLACKBOX));
  }

  /**
   * Whether every source of the server's series is accounted for, so that the rest is not scraped.
   */
  boolean isComplete() {
    return isCompleteForManifests() && unexplained.isEmpty();
  }

  /** Whether any further target is an object of the cluster that the inputs do not deploy. */
  boolean isCompleteForManifests() {
    return belongsToDraft()
        && !server.hasUnknownJobs()
        && server.otherSources().isEmpty()
        && unexplained.stream().allMatch(this::standsForOtherObjects);
  }

  private boolean standsForOtherObjects(Scrape scrape) {
    return programs.programAt(scrape.job(), scrape.target()).role() == TargetPrograms.Role.UNSEEN;
  }

  /** Whether the inputs show that no job scrapes a service. */
  boolean leavesOut(Node node) {
    Node running = node.shownAs().server();
    if (ofServices.containsKey(running)) {
      return false;
    }
    return isComplete() || (isCompleteForManifests() && isRejectedByDiscovery(running));
  }

  private boolean isRejectedByDiscovery(Node node) {
    return !matcher.wiring().cluster().named(node.component.name()).isEmpty()
        && server.jobs().stream()
            .flatMap(job -> job.sightings().stream())
            .filter(Sighting::mayBeKept)
            .noneMatch(
                each ->
                    matcher.nodeOf(matcher.componentsOf(each.object())).equals(Optional.of(node)));
  }

  /** Whether the exporter of a data store keeps running when its server is lost. */
  boolean hasSeparateExporter(ScrapeJob job) {
    return separateExporters.contains(job) && !job.equals(ScrapeJob.NODE) && !job.describesOthers();
  }

  PrometheusServer server() {
    return server;
  }

  Map<Node, List<Scrape>> ofServices() {
    return ofServices;
  }

  Map<ScrapeJob, List<Scrape>> ofJobs() {
    return ofJobs;
  }

  Map<Node, KnownExporter> exporters() {
    return exporters;
  }

  List<Scrape> probes() {
    return probes;
  }

  List<Scrape> unexplained() {
    return unexplained;
  }
}
