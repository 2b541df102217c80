package dev.skew.system.kubernetes;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.lever.LeverProvider;
import dev.skew.rehearse.lever.LeverSource;
import dev.skew.rehearse.monitor.TargetSource;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.ServerPorts;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scene.KeyChart;
import dev.skew.rehearse.scene.NodeShape;
import dev.skew.rehearse.shell.kubectl.KubectlCommand;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Footprint;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.CauseSource;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.Rewrite;
import dev.skew.rehearse.tune.RoutineScript;
import dev.skew.rehearse.tune.Targets;
import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.cluster.KubernetesTable;
import dev.skew.system.kubernetes.fault.ActionEquivalents;
import dev.skew.system.kubernetes.fault.KubeActions;
import dev.skew.system.kubernetes.fault.KubeFaults;
import dev.skew.system.kubernetes.fault.NodeLimits;
import dev.skew.system.kubernetes.init.ManifestPlatform;
import dev.skew.system.kubernetes.metrics.ClusterFootprint;
import dev.skew.system.kubernetes.metrics.ExampleSeries;
import dev.skew.system.kubernetes.metrics.KubernetesTargets;
import dev.skew.system.kubernetes.node.PodLogged;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Kubernetes. Its machines are nodes, on which workloads run as pods. */
public final class KubernetesSystem
    implements SimulatedSystem, CauseSource, LeverProvider, NodeLimits, Placed.Host, TargetSource {
  @Override
  public String name() {
    return KubernetesSettings.ROLE;
  }

  @Override
  public String knownMetrics() {
    return BundledText.read(KubernetesSystem.class, "known-metrics.txt");
  }

  @Override
  public int order() {
    return 50;
  }

  @Override
  public String unit() {
    return "kubelet";
  }

  @Override
  public int metricsPort() {
    return KubernetesTargets.PORT;
  }

  /** Only scrapes connect to a node itself. */
  @Override
  public Optional<ServerPorts> ports(NodeId node, Names names) {
    return ModelFeature.PORT_RULES_EVERYWHERE.isIn(names.model())
        ? Optional.of(ServerPorts.NONE)
        : Optional.empty();
  }

  @Override
  public List<Integer> servedPorts(FaultScope scope) {
    return scope.find(KubernetesSettings.class).stream()
        .flatMap(settings -> settings.containers().stream().map(settings::portOf))
        .toList();
  }

  @Override
  public List<Integer> probedPorts(FaultScope scope) {
    return scope.find(KubernetesSettings.class).stream()
        .flatMap(settings -> settings.containers().stream())
        .map(KubernetesSettings.Use::container)
        .flatMap(
            each -> each.probes().stream().flatMap(probe -> each.findPort(probe.port()).stream()))
        .toList();
  }

  @Override
  public List<ScrapeJob> jobs() {
    return KubernetesTargets.jobs();
  }

  @Override
  public List<DiscoveredTarget> examplePods(Scenario scenario) {
    return KubernetesTargets.examplePods(scenario);
  }

  @Override
  public Targets targets(Cluster cluster, MetricSettings names) {
    return KubernetesTargets.of(cluster);
  }

  @Override
  public List<Labels> exampleSeries(ScrapeJob job, String version) {
    return ExampleSeries.of(job);
  }

  @Override
  public Optional<String> explainAbsence(Labels wanted) {
    return ExampleSeries.explainAbsence(wanted);
  }

  @Override
  public Optional<Platform> platform() {
    return Optional.of(new ManifestPlatform());
  }

  @Override
  public Footprint footprint() {
    return new ClusterFootprint();
  }

  @Override
  public List<KeyChart> keyCharts() {
    return KubernetesCharts.ALL;
  }

  @Override
  public NodeShape nodeShape() {
    return NodeShape.DIAMOND;
  }

  @Override
  public String roleLabel() {
    return "Kubernetes node";
  }

  @Override
  public Optional<Section<?>> section() {
    return Optional.of(KubernetesTable.SECTION);
  }

  @Override
  public List<String> versions(String program, FaultScope scope) {
    return scope.find(KubernetesSettings.class).stream()
        .flatMap(settings -> settings.containers().stream())
        .map(KubernetesSettings.Use::container)
        .filter(each -> each.program().equals(program))
        .map(each -> each.tag())
        .toList();
  }

  @Override
  public List<Placed> programs(FaultScope scope) {
    return scope.find(KubernetesSettings.class).map(KubernetesSettings::programs).orElse(List.of());
  }

  @Override
  public List<String> workloads(FaultScope scope) {
    return scope.find(KubernetesSettings.class).stream()
        .flatMap(each -> each.workloads().stream())
        .map(ObjectKey::name)
        .toList();
  }

  @Override
  public List<FaultType<?>> faults() {
    return Stream.concat(KubeFaults.all().stream(), KubeActions.all().stream()).toList();
  }

  @Override
  public List<String> faultCatalogs() {
    return List.of("faults.yaml");
  }

  @Override
  public LeverSource levers() {
    return new KubernetesLevers(name());
  }

  @Override
  public Optional<String> exactCommand(List<String> words) {
    return KubectlCommand.parse(words).flatMap(ActionEquivalents::exact);
  }

  @Override
  public Optional<String> equivalentCommand(List<String> words) {
    return KubectlCommand.parse(words).flatMap(ActionEquivalents::of);
  }

  @Override
  public List<CatalogEvent> routines() {
    return KubernetesRoutines.all();
  }

  @Override
  public List<Rewrite> rewrites() {
    return KubernetesRewrites.all();
  }

  @Override
  public List<PlannedSystem> plans() {
    return List.of(KubernetesTuning.plan(this));
  }

  @Override
  public List<IncidentTarget> incidentTargets(FaultScope scope) {
    return scope
        .find(KubernetesSettings.class)
        .map(each -> new WorkloadTargets(each, scope).all())
        .orElse(List.of());
  }

  @Override
  public long restart(RoutineScript script, RoutineScript.Restart step) {
    return KubernetesTuning.maintain(script, step);
  }

  @Override
  public void routineDeploy(RoutineScript script, List<Topology.Node> group) {
    KubernetesTuning.rollOut(script);
  }

  @Override
  public void scaleUp(RoutineScript script, List<Topology.Node> group) {
    KubernetesTuning.scaleUp(script);
  }

  @Override
  public Deployment deploy(Cluster cluster) {
    return new KubernetesDeployment(this, cluster);
  }

  @Override
  public Optional<LogLine> logLine(TraceEvent event) {
    if (event instanceof PodLogged line) {
      return Optional.of(
          new LogLine(line.node(), line.level(), line.container(), line.message(), event));
    }
    if (event instanceof Event each) {
      LogLine.Level level = each.isWarning() ? LogLine.Level.WARN : LogLine.Level.INFO;
      return Optional.of(
          new LogLine(
              null,
              level,
              each.source(),
              each.object() + " " + each.reason() + ": " + each.message(),
              event));
    }
    return Optional.empty();
  }

  @Override
  public List<String> eventValues(String kind, String field, FaultScope scope) {
    return switch (kind + " " + field) {
      case "kube-event namespace" -> ofContainers(scope, use -> use.workload().key().namespace());
      case "kube-event reason" -> Event.REASONS;
      case "container-exited container" -> ofContainers(scope, use -> use.container().name());
      case "container-exited reason" -> List.of("Completed", "Error", "OOMKilled", "Unknown");
      default -> List.of();
    };
  }

  private static List<String> ofContainers(
      FaultScope scope, Function<KubernetesSettings.Use, String> value) {
    return scope.find(KubernetesSettings.class).stream()
        .flatMap(settings -> settings.containers().stream())
        .map(value)
        .distinct()
        .toList();
  }
}
