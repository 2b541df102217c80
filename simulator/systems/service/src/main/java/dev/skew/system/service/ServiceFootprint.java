package dev.skew.system.service;

import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Footprint;
import dev.skew.world.application.Component;
import dev.skew.world.application.Kind;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Predicts the series and connections of healthy services. */
final class ServiceFootprint implements Footprint {

  /** The series of a process and its listener that no profile binds. */
  private static final int INSTANCE_SERIES = 35;

  /** The series of the proxy, breaker and in-house client for one dependency. */
  private static final int EDGE_SERIES = 70;

  @Override
  public double series(Scenario scenario, double servers) {
    Map<String, Integer> instances = new TreeMap<>();
    scenario.topology().withRole(ServiceSystem.ROLE).stream()
        .map(node -> ServicePlan.serviceOf(node.id().name()))
        .forEach(service -> instances.merge(service, 1, Integer::sum));
    Placed.ofRole(ServiceSystem.ROLE, Names.of(scenario))
        .forEach(each -> instances.put(each.program(), each.replicas()));
    return instances.entrySet().stream()
        .mapToDouble(each -> each.getValue() * seriesOf(scenario, each.getKey(), instances))
        .sum();
  }

  @Override
  public double workloadBytes(Load load) {
    return Footprint.distinct(load.servers() * load.servers(), load.requests()) * CONNECTION_BYTES;
  }

  private static double seriesOf(
      Scenario scenario, String service, Map<String, Integer> instances) {
    CallGraph graph = scenario.machinery().services();
    Component component =
        graph.application().components().getOrDefault(service, Component.calling(List.of()));
    if (component.kind() instanceof Kind.External) {
      return 0;
    }
    List<String> peers = graph.calleesOf(service);
    Instance instance =
        new Instance(
            component,
            peers.stream().filter(instances::containsKey).count(),
            peers.stream().filter(peer -> !instances.containsKey(peer)).count(),
            peers.stream()
                .filter(peer -> graph.application().pools().containsKey(service + ":" + peer))
                .count(),
            peers.stream().mapToLong(peer -> instances.getOrDefault(peer, 0)).sum());
    double series = INSTANCE_SERIES + (double) EDGE_SERIES * peers.size();
    for (Binding binding : scenario.monitoring().metrics().bindingsOf(service, scenario.model())) {
      int buckets = binding.form() == Binding.Form.HISTOGRAM ? binding.buckets().size() : 0;
      series +=
          (double) instance.labelSets(binding.signal()) * (binding.sampleNames().size() + buckets);
    }
    return series;
  }

  /**
   * What the signals of one instance distinguish.
   *
   * @param servers the instances of its callees
   */
  private record Instance(
      Component component, long callees, long stores, long pools, long servers) {

    long labelSets(Signal signal) {
      Kind kind = component.kind();
      boolean isPlain = kind instanceof Kind.Plain;
      List<String> attributes = signal.attributes();
      return switch (attributes.isEmpty() ? "" : attributes.get(0)) {
        case "method" -> isPlain ? responses() : 0;
        case "peer" -> isPlain ? peers(signal) : 0;
        case "pool" -> pools;
        case "host", "backend" -> backendCount(kind, attributes);
        case "queue" ->
            kind instanceof Kind.MessageQueue queue && attributes.contains("partition")
                ? queue.partitions()
                : 0;
        case "name" -> component.jobs().size();
        case "target" -> kind instanceof Kind.Prober prober ? prober.probes().size() : 0;
        default -> 1;
      };
    }

    private long backendCount(Kind kind, List<String> attributes) {
      if (kind instanceof Kind.Ingress ingress) {
        return attributes.contains("server") ? servers : ingress.routes().size();
      }
      return 0;
    }

    private long peers(Signal signal) {
      return switch (signal) {
        case CALL_DURATION -> callees;
        case QUERY_DURATION -> stores;
        default -> callees + stores;
      };
    }

    private long responses() {
      return Math.max(
          1, component.endpoints().stream().mapToLong(each -> 1L + each.statuses().size()).sum());
    }
  }
}
