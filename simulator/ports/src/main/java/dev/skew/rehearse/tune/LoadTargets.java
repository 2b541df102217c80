package dev.skew.rehearse.tune;

import dev.skew.rehearse.cluster.LinkProfiles;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.application.Endpoint;
import dev.skew.world.application.Kind;
import dev.skew.world.network.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The components that load can overwhelm.
 *
 * <ul>
 *   <li>{@code retried}: a service whose callers retry
 *   <li>{@code ROLE-queried}: a data store of the services. Its headroom is the multiple of the
 *       usual queries that its busiest server can handle.
 * </ul>
 */
final class LoadTargets {

  /** The share of its workers that retries must occupy. It is low because the estimate is. */
  private static final double STORM_UTILIZATION = 0.5;

  /** With fewer queries per second, a server that they saturate would be slow for each alone. */
  private static final double MIN_QUERY_RATE = 1;

  /** A saturated system is simulated without sampling, which takes long above this rate. */
  private static final double MAX_STANDARD_RATE = 200;

  private final Scenario system;
  private final CallGraph graph;
  private final CallRates usual;
  private final CallRates retried;

  LoadTargets(Scenario system, CallGraph graph) {
    this.system = system;
    this.graph = graph;
    this.usual = new CallRates(system, graph, /* isRetried= */ false);
    this.retried = new CallRates(system, graph, /* isRetried= */ true);
  }

  List<IncidentTarget> all() {
    List<IncidentTarget> all = new ArrayList<>();
    for (CallGraph.Service each : graph.services()) {
      if (graph.application().kindOf(each.name()) instanceof Kind.Plain
          && retried.total(each.name()) > usual.total(each.name())) {
        all.add(retriedService(each));
      }
    }
    for (MachineGroup group : MachineGroup.allIn(system)) {
      double busiest =
          Math.max(usual.writes(group.place()), usual.total(group.place()) / group.names().size());
      if (!group.system().runsServices() && busiest >= MIN_QUERY_RATE) {
        all.add(queriedStore(group, busiest));
      }
    }
    return all;
  }

  private IncidentTarget retriedService(CallGraph.Service service) {
    String name = service.name();
    double work = workSeconds(service);
    double utilization = retried.total(name) * work / service.concurrency() / instancesOf(name);
    boolean isPlaced =
        Placed.in(Names.of(system)).stream().anyMatch(each -> each.program().equals(name));
    return DistributedTargets.standardIf(
        utilization >= STORM_UTILIZATION && isAffordable(),
        new IncidentTarget(
            "retried",
            name,
            Map.of(
                "service",
                name,
                "work",
                Double.toString(work * 1e3),
                "waiting",
                isPlaced ? " --waiting" : "")));
  }

  private IncidentTarget queriedStore(MachineGroup group, double queriesPerSecond) {
    String first = group.names().get(0);
    double cost =
        medianSeconds(LinkProfiles.latency(system.machinery().nodes().of(first).service()));
    int cores = system.machinery().section(HostSettings.class).of(first).cores();
    Map<String, String> values =
        Map.of(
            "headroom",
            Double.toString(1 / (cost * queriesPerSecond)),
            "otherCores",
            Integer.toString(Math.max(1, cores - 1)));
    return DistributedTargets.standardIf(
        isAffordable(), new IncidentTarget(group.place() + "-queried", group.place(), values));
  }

  private boolean isAffordable() {
    return graph.serviceNames().stream().allMatch(each -> usual.total(each) <= MAX_STANDARD_RATE);
  }

  private double workSeconds(CallGraph.Service service) {
    Latency own = LinkProfiles.latency(service.work());
    List<Endpoint> endpoints = graph.application().endpointsOf(service.name());
    return endpoints.isEmpty()
        ? medianSeconds(own)
        : endpoints.stream()
            .mapToDouble(each -> each.share() * medianSeconds(each.work().orElse(own)))
            .sum();
  }

  private static double medianSeconds(Latency latency) {
    return Math.max(1e-6, latency.sampleNanos(0.5) / 1e9);
  }

  private long instancesOf(String service) {
    long machines =
        system.topology().nodes().stream().filter(node -> node.id().kind().equals(service)).count();
    int pods =
        Placed.in(Names.of(system)).stream()
            .filter(each -> each.program().equals(service))
            .mapToInt(Placed::replicas)
            .sum();
    return Math.max(1, machines + pods);
  }
}
