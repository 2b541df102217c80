package dev.skew.rehearse.monitor;

import dev.skew.observe.exporter.ClientExporter;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.exporter.MachineClock;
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
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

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
  private final List<Candidate> candidates = new ArrayList<>();

  /** A target, and whether service discovery currently lists it. */
  record Candidate(ScrapeTarget target, BooleanSupplier isListed, ScheduledMetrics schedule) {}

  private TelemetryTargets(Cluster cluster, boolean includeCustom, MonitoringProfile profile) {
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
    return candidates(cluster, includeCustom, cluster.scenario().monitoring().onlyMetrics())
        .stream()
        .filter(each -> each.isListed().getAsBoolean())
        .map(Candidate::target)
        .toList();
  }

  /** All targets that a profile keeps, including those of spare nodes. */
  static List<Candidate> candidates(
      Cluster cluster, boolean includeCustom, MonitoringProfile profile) {
    TelemetryTargets targets = new TelemetryTargets(cluster, includeCustom, profile);
    for (Topology.Node node : cluster.scenario().topology().nodes()) {
      Cluster.Host host = cluster.hostIfMachine(node.id());
      if (host != null) {
        MachineClock clock = new MachineClock(cluster.queue(), cluster.clocks().of(host.id()));
        DiscoveredTarget.of(cluster.scenario(), node)
            .forEach(each -> targets.add(each, host, clock));
      }
    }
    cluster.clientProcesses().forEach(targets::addClient);
    return List.copyOf(targets.candidates);
  }

  /** The target of kube-state-metrics, unless the profile drops it. It runs outside the cluster. */
  static List<Candidate> kubeStateMetrics(
      Cluster cluster, KubernetesApi api, MonitoringProfile profile) {
    TelemetryTargets targets = new TelemetryTargets(cluster, false, profile);
    targets.add(
        DiscoveredTarget.KUBE_STATE,
        new KubeStateMetrics(api, cluster.scenario()),
        () -> ScrapeResponses.IMMEDIATE,
        () -> true);
    return targets.candidates;
  }

  private void add(DiscoveredTarget target, Cluster.Host host, MachineClock clock) {
    Deployment system = cluster.deployment(target.role());
    List<Exporter> exporters = new ArrayList<>();
    Function<NodeHandle, ScrapeAnswer> response;
    if (target.job().equals(ScrapeJob.NODE)) {
      Plugins.of(MachineExporter.class)
          .forEach(each -> exporters.add(each.exporter(cluster, host, clock)));
      response = ScrapeResponses::ofMachine;
    } else {
      if (!target.job().equals(ScrapeJob.BLACKBOX)) {
        exporters.add(join(system.exporter(host, clock), system.inHouseExporter(host, clock)));
      }
      if (system instanceof SignalSource source) {
        exporters.add(
            BoundSeries.exporter(
                cluster.scenario().withMonitoring(profile),
                target,
                sink -> source.collect(host, clock, sink)));
      }
      response =
          system.hasSidecarExporter() ? ScrapeResponses::ofSidecar : ScrapeResponses::ofProcess;
    }
    add(
        target,
        sink -> exporters.forEach(each -> each.collect(sink)),
        () -> response.apply(host.handle()),
        listing(target, host.id()));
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

  private void add(
      DiscoveredTarget target,
      Exporter exporter,
      Supplier<ScrapeAnswer> request,
      BooleanSupplier isListed) {
    target
        .resolveIfValid(profile)
        .map(
            resolved ->
                new ScrapeTarget(
                    resolved.labels(), exporter, request, Optional.of(resolved.config())))
        .ifPresent(kept -> candidates.add(new Candidate(kept, isListed, schedule(target))));
  }

  private ScheduledMetrics schedule(DiscoveredTarget target) {
    Scenario scenario = cluster.scenario();
    if (!target.service().isEmpty()
        && !target.job().equals(ScrapeJob.NODE)
        && cluster.deployment(target.role()) instanceof SignalSource source) {
      return BoundSeries.schedule(scenario.withMonitoring(profile), target, source);
    }
    return ScheduledMetrics.NONE;
  }

  /** A sampled client exports nothing, because its counters do not show the real rate. */
  private void addClient(ClientProcess client) {
    String destination = client.destination();
    Exporter exporter =
        cluster.scenario().workload(client.workload()).filter(Workload::isSampled).isPresent()
            ? sink -> {}
            : join(
                new ClientExporter(client.counters(), destination),
                InHouseExporter.ofClient(client.counters(), client.workload(), destination));
    add(discovered(client), exporter, () -> ScrapeResponses.IMMEDIATE, () -> true);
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

  /** Moves custom metrics out of the way of bindings that have the same name. */
  private record RenamingSink(Map<String, String> names, MetricSink sink) implements MetricSink {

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
      return new Metric(
          names.getOrDefault(metric.name(), metric.name()), metric.type(), metric.help());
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
