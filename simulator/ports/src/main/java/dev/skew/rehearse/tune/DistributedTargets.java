package dev.skew.rehearse.tune;

import dev.skew.observe.alert.Downtime;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.MonitoringServers;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Scraping;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.world.application.Tokens;
import dev.skew.world.fault.Quantities;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The targets that only coverage maps and {@link Causes} have, besides those of {@link ZoneTargets}
 * and {@link LoadTargets}.
 *
 * <ul>
 *   <li>{@code token-checker}: a service that checks tokens, with a skew that it does not tolerate
 *   <li>{@code wall-clock-timer}: a service that times its calls with the wall clock
 *   <li>{@code ROLE-replicated}: a data store with several machines
 *   <li>{@code system-prometheus}, {@code system-alertmanager} and {@code system-exporter}
 * </ul>
 */
record DistributedTargets(Scenario system, CallGraph graph) {

  static final List<CatalogEntry> CATALOG =
      FaultCatalog.read(DistributedTargets.class, "distributed-faults.yaml");

  /** The variable for the server that the faults of a target stop. */
  static final String STOPS_MONITORING = "stopsMonitoring";

  /** The variable for a {@link MonitoringDoubt}. */
  static final String DOUBT = "doubt";

  static List<IncidentTarget> of(Scenario system) {
    Names scope = Names.of(system);
    boolean hasServices =
        SystemSchema.all().stream()
            .anyMatch(each -> each.runsServices() && Placed.hasServers(each.name(), scope));
    CallGraph graph = hasServices ? system.machinery().services() : CallGraph.NONE;
    DistributedTargets own = new DistributedTargets(system, graph);
    return Stream.of(
            new ZoneTargets(system).all(),
            new LoadTargets(system, graph).all(),
            own.clocks(),
            own.replicatedStores(),
            own.servers(),
            own.exporters())
        .flatMap(List::stream)
        .toList();
  }

  /** Adds the variable that puts the faults of a target on every map. */
  static IncidentTarget standardIf(boolean isStandard, IncidentTarget target) {
    return isStandard ? target.withDefaults(Map.of("standard", "true")) : target;
  }

  private List<IncidentTarget> clocks() {
    List<IncidentTarget> all = new ArrayList<>();
    for (CallGraph.Service service : graph.services()) {
      String name = service.name();
      Optional<Tokens> tokens = graph.application().tokensOf(name);
      if (tokens.isPresent()) {
        Duration skew = tokens.get().lifetime().plus(tokens.get().leeway()).plusMinutes(1);
        all.add(
            new IncidentTarget("token-checker", name, Map.of("skew", Quantities.duration(skew)))
                .withDefaults(hostsOfPods(name)));
      }
      if (service.measuresLatencyWith() == CallGraph.LatencyMeter.WALL_CLOCK) {
        all.add(new IncidentTarget("wall-clock-timer", name, hostsOfPods(name)));
      }
    }
    return all;
  }

  /** A pod has the clock of its node. Empty for a service with machines of its own. */
  private Map<String, String> hostsOfPods(String service) {
    List<String> hosts = Placed.hosts(system.topology()).stream().map(NodeId::name).toList();
    boolean isPlaced =
        Placed.in(Names.of(system)).stream().anyMatch(each -> each.program().equals(service));
    return isPlaced && !hosts.isEmpty()
        ? Map.of("first", hosts.get(0), "nodes", String.join(",", hosts))
        : Map.of();
  }

  private List<IncidentTarget> replicatedStores() {
    return MachineGroup.allIn(system).stream()
        .filter(group -> !group.system().runsServices() && group.names().size() > 1)
        .map(group -> new IncidentTarget(group.place() + "-replicated", group.place(), Map.of()))
        .toList();
  }

  private List<IncidentTarget> servers() {
    MonitoringServers servers = MonitoringServers.of(system);
    return List.of(
        server(Downtime.Server.PROMETHEUS, servers.prometheus()),
        server(Downtime.Server.ALERTMANAGER, servers.alertmanager()));
  }

  /** Someone else may run and watch a server that is outside, or that the scenario omits. */
  private static IncidentTarget server(Downtime.Server server, List<String> replicas) {
    boolean isOwn = !replicas.isEmpty() && !replicas.contains(MonitoringServers.OUTSIDE);
    return standardIf(
        isOwn,
        new IncidentTarget(
            "system-" + server.label(), Targets.SYSTEM, Map.of(STOPS_MONITORING, server.label())));
  }

  /** An exporter is known to exist if the profile declares it, or has the source of its job. */
  private List<IncidentTarget> exporters() {
    MonitoringProfile profile = system.monitoring();
    Map<String, IncidentTarget> byName = new LinkedHashMap<>();
    for (DiscoveredTarget each : DiscoveredTarget.of(system)) {
      Scraping scraping = each.settings(profile).scraping();
      String job = each.job().label();
      if (scraping.hasMetrics() && each.exporter(profile).isPresent()) {
        byName.computeIfAbsent(
            each.service(),
            name ->
                standardIf(
                    !scraping.isAssumed(), exporter(name, "--job " + job + " --service " + name)));
      } else if (scraping.hasMetrics() && isOfExporter(each.job())) {
        byName.computeIfAbsent(
            job, name -> standardIf(scraping.isStated(), exporter(name, "--job " + job)));
      }
    }
    return List.copyOf(byName.values());
  }

  private static boolean isOfExporter(ScrapeJob job) {
    return List.of(ScrapeJob.NODE, ScrapeJob.KUBE_STATE, ScrapeJob.BLACKBOX).contains(job)
        || Plugins.of(TuningSupport.class).stream()
            .anyMatch(each -> each.exporterJobs().contains(job.label()));
  }

  private static IncidentTarget exporter(String name, String flags) {
    return new IncidentTarget(
        "system-exporter", Targets.SYSTEM, Map.of(IncidentTarget.PART, name, "targets", flags));
  }
}
