package dev.skew.rehearse.monitor;

import dev.skew.observe.binding.PossibleSignals;
import dev.skew.observe.exporter.ClientExporter;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.UpdateExporter;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.cluster.ClientProcess;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Firewalls;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.UpdateCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The scrape targets of a cluster, as service discovery would find them.
 *
 * <p>Monitoring uses a separate network, so partitioned members are still scraped and {@code up}
 * stays 1 in a split brain.
 */
public final class TelemetryTargets {

  private final Cluster cluster;
  private final boolean includeCustom;
  private final MonitoringProfile profile;
  private final Map<ScrapeJob, StaticTargets> staticLists = new TreeMap<>();

  TelemetryTargets(Cluster cluster, boolean includeCustom, MonitoringProfile profile) {
    this.profile = profile;
    this.cluster = cluster;
    this.includeCustom = includeCustom;
  }

  /**
   * The targets of the current members; spare nodes have no server to scrape.
   *
   * @param includeCustom whether to include the custom metrics that runbooks query and no real
   *     exporter has
   */
  public static List<ScrapeTarget> of(Cluster cluster, boolean includeCustom) {
    return new Discovery(cluster, includeCustom, cluster.scenario().monitoring().onlyMetrics())
        .candidates().stream()
            .filter(Candidate::isListed)
            .map(Candidate::target)
            .filter(each -> !each.identity().equals(DiscoveredTarget.KUBE_STATE.defaultLabels()))
            .toList();
  }

  /** The targets of machines and clients that the profile keeps, including those of spare nodes. */
  List<Candidate> ofNodes() {
    List<Candidate> candidates = new ArrayList<>();
    for (Topology.Node node : cluster.scenario().topology().nodes()) {
      Cluster.Host host = cluster.hostIfMachine(node.id());
      if (host == null) {
        continue;
      }
      boolean hasOwnTargets = SystemSchema.of(node.roleName()) instanceof TargetSource;
      for (DiscoveredTarget target : DiscoveredTarget.of(cluster.scenario(), node)) {
        if (target.job().equals(ScrapeJob.NODE) || !hasOwnTargets) {
          candidate(
                  endpoint(target, node.id(), () -> Optional.of(host)), listing(target, node.id()))
              .ifPresent(candidates::add);
        }
      }
    }
    for (ClientProcess client : cluster.clientProcesses()) {
      candidate(new Client(discovered(client), client), () -> true).ifPresent(candidates::add);
    }
    return candidates;
  }

  /** The targets of a process in a pod. */
  List<Candidate> of(TargetSource.Guest guest) {
    return DiscoveredTarget.of(cluster.scenario(), guest.machine(), guest.service(), guest.pod())
        .stream()
        .flatMap(
            target ->
                candidate(
                    endpoint(target, guest.machine().id(), guest.host()), listing(target, guest))
                    .stream())
        .toList();
  }

  private ScrapeEndpoint endpoint(
      DiscoveredTarget target, NodeId machine, Supplier<Optional<Cluster.Host>> host) {
    ScrapeEndpoint own =
        QueueReadingEndpoint.around(new Server(target, machine, host), cluster, profile);
    return target
        .exporter(profile)
        .<ScrapeEndpoint>map(
            exporter ->
                new ExporterEndpoint(own, exporter, () -> host.get().map(Cluster.Host::handle)))
        .orElse(own);
  }

  /** Empty if the profile drops the target. */
  Optional<Candidate> candidate(ScrapeEndpoint endpoint, BooleanSupplier isListed) {
    DiscoveredTarget target = endpoint.target();
    ScrapeEndpoint page =
        responds(target, Scraping.Responds.NEVER) ? new PagelessEndpoint(target) : endpoint;
    return target.resolveIfValid(profile).map(resolved -> new Candidate(page, resolved, isListed));
  }

  private boolean responds(DiscoveredTarget target, Scraping.Responds when) {
    return target.settings(profile).scraping().responds().equals(Optional.of(when));
  }

  private BooleanSupplier listing(DiscoveredTarget target, TargetSource.Guest guest) {
    return target.settings(profile).scraping().viaService().orElse(false)
        ? guest.isEndpoint()
        : () -> true;
  }

  private BooleanSupplier listing(DiscoveredTarget target, NodeId node) {
    ScrapeJob job = target.job();
    if (job.equals(ScrapeJob.NODE)) {
      return () -> true;
    }
    return target
            .settings(profile)
            .staticTargets()
            .orElse(cluster.scenario().model().hasStaticTargets(job))
        ? staticLists.computeIfAbsent(job, each -> new StaticTargets(cluster)).add(node)
        : () -> !cluster.isOutside(node);
  }

  /** Combines a standard exporter with a custom one, if custom metrics are enabled. */
  private Exporter join(Exporter standard, Exporter inHouse) {
    Exporter custom =
        cluster.scenario().model().hasApplicationMetrics()
            ? inHouse
            : InHouseExporter.withoutOutcomes(inHouse);
    Map<String, String> names = profile.metrics().displacedNames();
    return includeCustom
        ? sink -> {
          standard.collect(sink);
          custom.collect(names.isEmpty() ? sink : new RenamingSink(names, sink));
        }
        : standard;
  }

  private DiscoveredTarget discovered(ClientProcess client) {
    FaultTargets.Member member = cluster.members().get(client.address().index());
    return new DiscoveredTarget(
        ScrapeJob.CLIENT,
        client.address().name(),
        member.role(),
        member.region().name(),
        ScrapeJob.CLIENT.port() + client.place());
  }

  /** A machine, or the server of a system on a machine or in a pod. */
  private final class Server implements ScrapeEndpoint {
    private final DiscoveredTarget target;
    private final NodeId machine;
    private final Deployment system;
    private final MachineClock clock;
    private final Supplier<Optional<Cluster.Host>> host;
    private final Scenario scenario = cluster.scenario().withMonitoring(profile);
    private final boolean isExporter;
    private final ScrapeConnection connection;
    private Cluster.@Nullable Host exported;
    private List<Exporter> exporters = List.of();

    Server(DiscoveredTarget target, NodeId machine, Supplier<Optional<Cluster.Host>> host) {
      this.target = target;
      this.machine = machine;
      this.system = cluster.deployment(target.role());
      this.clock = new MachineClock(cluster.queue(), cluster.clocks().of(machine));
      this.host = host;
      this.isExporter = target.job().equals(ScrapeJob.NODE) || system.hasSidecarExporter();
      this.connection = new ScrapeConnection(isExporter, cluster.queue().nowNanos() <= 0);
    }

    @Override
    public DiscoveredTarget target() {
      return target;
    }

    @Override
    public ScrapeEndpoint forAnotherScraper() {
      return new Server(target, machine, host);
    }

    @Override
    public ScrapeAnswer respond() {
      NodeHandle handle = host.get().map(Cluster.Host::handle).orElse(null);
      if (handle == null) {
        return ScrapeResponses.REFUSED;
      }
      if (isFirewalled(host.get().orElseThrow())) {
        return ScrapeAnswer.SILENCE;
      }
      if (outlivesMachine(handle)) {
        return ScrapeResponses.IMMEDIATE;
      }
      if (target.job().equals(ScrapeJob.NODE)) {
        return ScrapeResponses.ofMachine(handle);
      }
      if (system.hasSidecarExporter()) {
        return ScrapeResponses.ofSidecar(handle);
      }
      ScrapeAnswer answer = ScrapeResponses.ofProcess(handle);
      return answer.kind() == ScrapeAnswer.Kind.PAGE && system instanceof SignalSource source
          ? ScrapeAnswer.page(
              answer.afterNanos() + source.scrapeWaitNanos(host.get().orElseThrow(), clock))
          : answer;
    }

    /** Whether it is an exporter that answers although its simulated machine is off. */
    private boolean outlivesMachine(NodeHandle handle) {
      return isExporter && !handle.isPowered() && responds(target, Scraping.Responds.ALWAYS);
    }

    private boolean isFirewalled(Cluster.Host server) {
      Firewalls firewalls = new Firewalls(cluster);
      int port = firewalls.podPort(server.id()).orElse(target.port());
      return (server.id().equals(machine) || firewalls.coverAllServers())
          && !connection.scrape(
              server.handle(), port, packet -> firewalls.pass(null, server.id(), packet));
    }

    @Override
    public void collect(MetricSink sink) {
      Cluster.Host current = host.get().orElseThrow();
      if (outlivesMachine(current.handle()) && target.job().equals(ScrapeJob.NODE)) {
        return; // The counters of a machine that is off stand still, which reads as a busy CPU.
      }
      if (!current.equals(exported)) {
        exported = current;
        exporters = exportersOf(current);
      }
      exporters.forEach(each -> each.collect(sink));
    }

    private List<Exporter> exportersOf(Cluster.Host server) {
      List<Exporter> all = new ArrayList<>();
      if (target.job().equals(ScrapeJob.NODE)) {
        Plugins.of(MachineExporter.class)
            .forEach(each -> all.add(each.exporter(cluster, server, clock)));
        return all;
      }
      if (!target.job().equals(ScrapeJob.BLACKBOX) && target.exporter(profile).isEmpty()) {
        all.add(join(system.exporter(server, clock), system.inHouseExporter(server, clock)));
      }
      if (system instanceof SignalSource source) {
        all.addAll(
            BoundSeries.exporters(
                scenario, target, clock, sink -> source.collect(server, clock, sink)));
      }
      return all;
    }

    private Optional<SignalSource> signals() {
      return !target.service().isEmpty()
              && !target.job().equals(ScrapeJob.NODE)
              && system instanceof SignalSource source
          ? Optional.of(source)
          : Optional.empty();
    }

    @Override
    public ScheduledMetrics schedule() {
      return signals()
          .map(source -> BoundSeries.schedule(scenario, target, source))
          .orElse(ScheduledMetrics.NONE);
    }

    @Override
    public List<Labels> failureSeries() {
      return failureSeries(metric -> true);
    }

    @Override
    public List<Labels> failureSeries(Predicate<String> isWanted) {
      List<Labels> series =
          new ArrayList<>(FailureSeries.of(target.job().label(), scenario, target.host()));
      series.addAll(BoundSeries.of(scenario, target, possibleSignals(), isWanted));
      return series;
    }

    @Override
    public PossibleSignals possibleSignals() {
      return signals()
          .map(source -> source.possibleSignals(target.service()))
          .orElseGet(PossibleSignals::new);
    }
  }

  /** A sampled client exports nothing, because its counters do not show the real rate. */
  private final class Client implements ScrapeEndpoint {
    private final DiscoveredTarget target;
    private final Exporter exporter;
    private final NodeId address;

    Client(DiscoveredTarget target, ClientProcess client) {
      this.address = client.address();
      String destination = client.destination();
      this.target = target;
      Exporter ofRequests =
          join(
              new ClientExporter(client.counters(), destination),
              InHouseExporter.ofClient(client.counters(), client.workload(), destination));
      this.exporter =
          cluster.scenario().workload(client.workload()).filter(Workload::isSampled).isPresent()
              ? sink -> {}
              : client
                  .counters()
                  .updates()
                  .map(each -> join(ofRequests, updateExporter(each, client.workload())))
                  .orElse(ofRequests);
    }

    private Exporter updateExporter(UpdateCounters counters, String name) {
      Workload workload = cluster.scenario().workload(name).orElseThrow();
      return new UpdateExporter(counters, () -> cluster.clientControls().guardsOf(workload), name);
    }

    @Override
    public DiscoveredTarget target() {
      return target;
    }

    @Override
    public void collect(MetricSink sink) {
      exporter.collect(sink);
    }

    @Override
    public ScrapeAnswer respond() {
      return cluster.clientHost(address).isPaused()
          ? ScrapeAnswer.SILENCE
          : ScrapeResponses.IMMEDIATE;
    }

    @Override
    public List<Labels> failureSeries() {
      return FailureSeries.of(
          ScrapeJob.CLIENT.label(), cluster.scenario().withMonitoring(profile), target.node());
    }
  }

  /** Moves custom metrics out of the way of bindings that have the same name. */
  private record RenamingSink(Map<String, String> names, MetricSink sink) implements MetricSink {
    @Override
    public boolean needsAny(List<Metric> metrics) {
      return sink.needsAny(metrics.stream().map(this::renamed).toList());
    }

    @Override
    public void sample(Metric metric, Labels labels, double value) {
      sink.sample(renamed(metric), labels, value);
    }

    @Override
    public void histogram(
        Metric metric, Labels labels, double[] bounds, long[] counts, double sum) {
      sink.histogram(renamed(metric), labels, bounds, counts, sum);
    }

    private Metric renamed(Metric metric) {
      return metric.withName(names.getOrDefault(metric.name(), metric.name()));
    }
  }

  /**
   * The servers of one job as a manually maintained list. It is rewritten only when an unlisted
   * server joins the group, so a removed server stays a target until it is replaced.
   */
  private static final class StaticTargets {

    private final Cluster cluster;
    private final List<NodeId> servers = new ArrayList<>();
    private final Set<NodeId> listed = new TreeSet<>();

    StaticTargets(Cluster cluster) {
      this.cluster = cluster;
    }

    /** Adds a server of the job, and returns a check for whether it is listed. */
    BooleanSupplier add(NodeId node) {
      servers.add(node);
      return () -> {
        if (!listed.contains(node) && !cluster.isOutside(node)) {
          listed.clear();
          servers.stream().filter(each -> !cluster.isOutside(each)).forEach(listed::add);
        }
        return listed.contains(node);
      };
    }
  }
}
