package dev.skew.system.service;

import dev.skew.kernel.Trace;
import dev.skew.kernel.text.BundledText;
import dev.skew.observe.table.SiteTables;
import dev.skew.observe.table.TableAgent;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.incident.metrics.RecordedApplication;
import dev.skew.rehearse.lever.LeverProvider;
import dev.skew.rehearse.lever.LeverSource;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.ServerPorts;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.scenario.WorkloadTarget.Feature;
import dev.skew.rehearse.scene.TrafficCounters;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.kubectl.KubectlCommand;
import dev.skew.rehearse.shell.kubectl.PodTemplate;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.Footprint;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.rehearse.tune.CauseSource;
import dev.skew.system.service.incident.ApplicationReader;
import dev.skew.world.application.Kind;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.EdgeSettings;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Services that call each other. */
public final class ServiceSystem
    implements SimulatedSystem,
        CauseSource,
        ServiceLimits,
        ServiceTuning,
        LeverProvider,
        WorkloadProvider,
        Placed.Guest {

  static final String ROLE = "service";

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  @Override
  public String name() {
    return ROLE;
  }

  @Override
  public String knownMetrics() {
    return BundledText.read(ServiceSystem.class, "known-metrics.txt");
  }

  @Override
  public Optional<String> explainAbsence(Labels wanted) {
    if (EnvoyClusterMetrics.mayConcernDataStore(wanted)) {
      return Optional.of(
          "Envoy sees only the calls of an application service to other services; for calls to a data store, use db_client_operation_duration_seconds");
    }
    boolean isGatewayError =
        wanted.metric().startsWith("http_server_")
            && wanted.get("http_response_status_code").matches(".*50[24].*");
    return isGatewayError
        ? Optional.of(
            "an ingress counts its responses in nginx_ingress_controller_requests{status}")
        : Optional.empty();
  }

  @Override
  public Optional<String> failure(String service) {
    return Optional.of(
        ChaosLine.chaos(ServiceFault.Fail.class).with("service", service).toString());
  }

  @Override
  public boolean readsVariable(String name) {
    return ServiceEnvironment.isSettingName(name);
  }

  @Override
  public int order() {
    return 40;
  }

  @Override
  public Optional<RecordedApplication.Reader> applicationReader() {
    return Optional.of(new ApplicationReader());
  }

  @Override
  public int metricsPort() {
    return 8080;
  }

  @Override
  public Optional<ServerPorts> ports(NodeId node, Names names) {
    if (!ModelFeature.PORT_RULES_EVERYWHERE.isIn(names.model())) {
      return Optional.empty();
    }
    return ServiceScope.of(names)
        .map(services -> services.kindOf(ServicePlan.serviceOf(node.name())))
        .map(kind -> ServerPorts.ofService(portOf(kind)));
  }

  private int portOf(Kind kind) {
    if (kind instanceof Kind.External || ServiceScope.hasTls(kind)) {
      return HTTPS_PORT;
    }
    return kind instanceof Kind.Ingress ? HTTP_PORT : metricsPort();
  }

  @Override
  public Optional<Section<?>> section() {
    return Optional.of(
        new Section<>(
            "services", ServiceTable.GRAPH, ServiceTable.DEFAULT_GRAPH, "Service call graph."));
  }

  @Override
  public Optional<WorkloadTarget> target() {
    return Optional.of(
        new WorkloadTarget(
            "services",
            ROLE,
            "the services",
            Workload.Target.SERVICES.reads(),
            Feature.OWN_WRITE_LOG,
            Feature.APPLICATION));
  }

  @Override
  public boolean runsServices() {
    return true;
  }

  @Override
  public List<String> services(FaultScope scope) {
    return scope.find(CallGraph.class).map(CallGraph::serviceNames).orElse(List.of());
  }

  @Override
  public List<String> externalServices(FaultScope scope) {
    return scope.find(CallGraph.class).stream()
        .flatMap(
            graph ->
                graph.serviceNames().stream()
                    .filter(name -> graph.application().kindOf(name) instanceof Kind.External))
        .toList();
  }

  /** A workload that happens to be named like a service of the default graph does not run it. */
  @Override
  public List<String> programs(FaultScope scope) {
    return scope.find(CallGraph.class).filter(ServiceTable.DEFAULT_GRAPH::equals).isPresent()
        ? List.of()
        : services(scope);
  }

  @Override
  public List<String> dependencies(String program, FaultScope scope) {
    return ServiceScope.of(scope).stream()
        .flatMap(services -> services.graph().edges().stream())
        .map(EdgeSettings::name)
        .filter(edge -> edge.from().equals(program))
        .map(EdgeName::to)
        .toList();
  }

  @Override
  public List<String> origins(String program, FaultScope scope) {
    return ServiceScope.of(scope).map(services -> services.origins(program)).orElse(List.of());
  }

  @Override
  public List<StoreUse> storeUses(Scenario scenario) {
    return StoreQueries.uses(scenario);
  }

  @Override
  public List<FaultType<?>> faults() {
    return Stream.of(
            ServiceFaults.ALL,
            RolloutFaults.ALL,
            SettingFaults.ALL,
            ComponentFaults.ALL,
            List.<FaultType<?>>of(SlowQuery.TYPE),
            List.<FaultType<?>>of(MemoryFill.TYPE, SingleFailure.TYPE, ManualRequest.TYPE))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<String> faultCatalogs() {
    return List.of("faults.yaml", "application-faults.yaml");
  }

  @Override
  public LeverSource levers() {
    return new ServiceLevers(name());
  }

  @Override
  public List<ToolSpec> tools() {
    return List.of(Certbot.SPEC, Queuectl.SPEC);
  }

  @Override
  public Optional<String> alternativeTo(String program) {
    if (program.matches("cmctl|acme\\.sh|lego")) {
      return Optional.of("certbot");
    }
    if (program.matches("(redis|valkey)-cli|memcached-tool")) {
      return Optional.of(
          "queuectl for a queue, or promql with cache_entries and cache_lookups_total for a cache");
    }
    return program.matches("rabbitmq(ctl|admin|-.+)|kafka-.+|kcat|kafkacat|rpk")
        ? Optional.of("queuectl")
        : Optional.empty();
  }

  @Override
  public Deployment deploy(Cluster cluster) {
    return new ServiceDeployment(this, cluster);
  }

  @Override
  public List<Labels> failureSeries(Scenario scenario, String node) {
    List<Labels> series = new ArrayList<>();
    CallGraph graph = scenario.machinery().services();
    for (CallGraph.Call edge : graph.edges()) {
      if (edge.from().equals(ServicePlan.serviceOf(node))
          && graph.application().kindOf(edge.from()) instanceof Kind.Plain
          && graph.serviceNames().contains(edge.to())) {
        series.addAll(new EnvoyClusterMetrics(edge.to()).failureSeries());
      }
    }
    return series;
  }

  @Override
  public Optional<TrafficCounters> traffic(Premises premises) {
    return premises.find(ServiceDeployment.class).flatMap(ServiceDeployment::traffic);
  }

  @Override
  public Footprint footprint() {
    return new ServiceFootprint();
  }

  @Override
  public Optional<String> exactCommand(List<String> words) {
    return KubectlCommand.parse(words).flatMap(KubectlEquivalents::exact);
  }

  @Override
  public Optional<String> equivalentCommand(List<String> words) {
    return KubectlCommand.parse(words).flatMap(KubectlEquivalents::of);
  }

  @Override
  public List<String> groupingLabels() {
    return List.of("service", "destination", "layer");
  }

  @Override
  public TableAgent tableAgent(SiteTables site) {
    return new TableAgent() {
      @Override
      public void listenTo(Trace trace) {
        // The client of a data store logs its own requests.
        Set<String> stores =
            WorkloadTarget.all().stream()
                .map(WorkloadTarget::role)
                .filter(
                    role ->
                        site.machines().stream().anyMatch(machine -> machine.role().equals(role)))
                .collect(Collectors.toSet());
        trace.on(
            ServiceEvent.AttemptEnded.class,
            (atNanos, ended) -> {
              if (!stores.contains(ended.edge().to())) {
                site.requests()
                    .onCallEnded(
                        atNanos, ended.node(), ended.edge().to(), ended.attempt(), ended.outcome());
              }
            });
      }
    };
  }

  @Override
  public Map<String, String> environment(Hosts hosts, String workload) {
    Map<String, String> values = deployment(hosts).environment(workload).values();
    values.putAll(addresses(hosts, workload).values());
    values.putAll(deployment(hosts).rollouts().freeVariables(workload));
    return values;
  }

  @Override
  public List<String> setVariable(
      Hosts hosts, String workload, String name, @Nullable String value) {
    ServiceRollouts rollouts = deployment(hosts).rollouts();
    boolean isChanged = rollouts.freeVariables(workload).containsKey(name);
    ServiceAddresses addresses = addresses(hosts, workload);
    if (addresses.values().containsKey(name)
        && (value == null || !value.equals(rollouts.freeVariables(workload).get(name)))) {
      addresses.requireConfigured(name, value);
      return isChanged
          ? rollouts.restoreCommand(workload, name, null).stream().toList()
          : List.of();
    }
    return isChanged
        ? rollouts.restoreCommand(workload, name, value).stream().toList()
        : deployment(hosts).environment(workload).commands(name, value);
  }

  private static ServiceAddresses addresses(Hosts hosts, String workload) {
    return new ServiceAddresses(
        deployment(hosts).configured(), workload, hosts.premises().compose());
  }

  @Override
  public List<PodTemplate> templates(Hosts hosts, String workload) {
    return deployment(hosts).rollouts().history(workload);
  }

  @Override
  public boolean isByOnCall(Hosts hosts, String workload, int index) {
    return deployment(hosts).rollouts().isByOnCall(workload, index);
  }

  @Override
  public Optional<String> undoCommand(Hosts hosts, String workload, PodTemplate template) {
    return deployment(hosts).rollouts().undoCommand(workload, template);
  }

  /** Supports only a rollback, because only the scenario defines how another version behaves. */
  @Override
  public Optional<String> deployCommand(Hosts hosts, String workload, Version version) {
    return deployment(hosts).rollouts().downgradeCommand(workload, version);
  }

  private static ServiceDeployment deployment(Hosts hosts) {
    return hosts.premises().find(ServiceDeployment.class).orElseThrow();
  }

  @Override
  public List<String> eventValues(String kind, String field, FaultScope scope) {
    return ServiceEventValues.of(kind, field, scope);
  }
}
