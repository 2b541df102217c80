package dev.skew.rehearse.drill;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.world.fault.spi.ByzantineSystem;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultProvider;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a claim can name in a system, and what can be wrong with each. The lists never depend on the
 * faults.
 */
public final class Components {

  private static final List<String> LINKS =
      List.of(
          "partition", "firewall", "qdisc", "delay", "message-loss", "duplicates", "reordering");
  private static final List<String> TRAFFIC = List.of("overload", "retry-storm");
  private static final String LOST_TELEMETRY = "lost-telemetry";

  /** The classes of the components that have no nodes. */
  static final Map<String, List<String>> SHARED =
      Map.of(
          "network",
          union(LINKS, List.of("dns")),
          "monitoring",
          List.of(LOST_TELEMETRY),
          "traffic",
          TRAFFIC);

  private static final List<String> OF_CLIENT =
      union(union(LINKS, TRAFFIC), List.of("clock-skew", "pause", "client-pauses"));

  /** What can be seen of a service that another company runs. */
  private static final List<String> OF_PROVIDER =
      List.of(
          "partition",
          "delay",
          "message-loss",
          "crash",
          "slow-service",
          "failing-service",
          "rate-limit",
          "dns");

  /**
   * By fault class, the kind of {@link IncidentTarget} that a service must be to have it. For
   * example, only a queue can have a poison message.
   */
  private static final Map<String, String> REQUIRED_KIND =
      Map.of("poison-message", "queue", "cold-cache", "cache", "certificate", "tls");

  /** The groups of the list, in order. */
  public enum Kind implements Keyword {
    SERVICE,
    PROVIDER,
    DATA_STORE,
    CLUSTER,
    SHARED,
    NODE
  }

  public record Component(String name, Kind kind, List<FaultClass> classes) {}

  private final Names names;
  private final List<IncidentTarget> targets;
  private final Map<String, Component> byName = new LinkedHashMap<>();

  private Components(Scenario system) {
    names = Names.of(system);
    targets =
        Plugins.of(TuningSupport.class).stream()
            .flatMap(each -> each.incidentTargets(names).stream())
            .toList();
    addNodes(system.topology().nodes());
    Plugins.of(Placed.Host.class)
        .forEach(host -> host.workloads(names).forEach(each -> addWorkload(each, host.name())));
    new TreeMap<>(SHARED)
        .forEach((name, labels) -> byName.putIfAbsent(name, component(name, Kind.SHARED, labels)));
  }

  public static List<Component> of(Scenario scenario) {
    ComposeFacts compose = ComposeFacts.of(scenario);
    return new Components(scenario.withTimeline(List.of()))
        .byName.values().stream()
            .map(each -> new Component(compose.ownName(each.name()), each.kind(), each.classes()))
            .sorted(Comparator.comparing(Component::kind))
            .toList();
  }

  /** Whether a complete diagnosis is among the classes of a component that has the fault. */
  public static boolean offerDiagnosisOf(HiddenFault fault, Scenario scenario) {
    FaultLocations locations = new FaultLocations(scenario);
    return of(scenario).stream()
        .filter(
            each ->
                fault.nodes().isEmpty()
                    || !Collections.disjoint(locations.resolveClaimed(each.name()), fault.nodes()))
        .anyMatch(each -> !Collections.disjoint(each.classes(), fault.causes()));
  }

  /** Writes all classes, and those of each component. */
  public static void write(JsonObject json, Scenario scenario) {
    json.putObjects(
        "classes",
        FaultTypes.classes(),
        (out, each) ->
            out.put("name", each.label())
                .put("aliases", each.aliases())
                .put("description", each.description())
                .put("refines", each.general().map(FaultClass::label).orElse(null)));
    json.putObjects(
        "components",
        of(scenario),
        (out, each) ->
            out.put("name", each.name())
                .put("kind", each.kind().label())
                .put("classes", each.classes().stream().map(FaultClass::label).toList()));
  }

  /**
   * Adds each group of nodes, such as the instances of a service, and its members if it has
   * several.
   */
  private void addNodes(List<Topology.Node> nodes) {
    for (Topology.Node node : nodes) {
      String groupName = node.id().kind();
      Component group = byName.computeIfAbsent(groupName, name -> group(name, node.roleName()));
      long members = nodes.stream().filter(each -> each.id().kind().equals(groupName)).count();
      if (members > 1) {
        String name = node.id().name();
        byName.put(name, new Component(name, Kind.NODE, group.classes()));
      }
    }
  }

  private Component group(String name, String role) {
    if (role.equals(Topology.CLIENT)) {
      return component(name, Kind.NODE, OF_CLIENT);
    }
    if (isTarget(name, "external")) {
      return component(name, Kind.PROVIDER, OF_PROVIDER);
    }
    SystemSchema system = SystemSchema.of(role);
    // Faults that belong to no system, such as a crash or a full disk, can hit any server.
    List<String> labels = declaredBy(each -> !(each instanceof SystemSchema));
    if (!(system instanceof ByzantineSystem)) {
      labels.remove(FaultClass.LIAR.label());
    }
    if (system instanceof Placed.Host) {
      return component(name, Kind.CLUSTER, labels);
    }
    if (system.runsServices()) {
      labels.addAll(ofProgram(name, role));
      return component(name, Kind.SERVICE, labels);
    }
    labels.addAll(declaredBy(each -> each.name().equals(role)));
    return component(name, Kind.DATA_STORE, labels);
  }

  /**
   * A workload has the fault classes of the system that hosts it, and of the programs that it runs.
   */
  private void addWorkload(String name, String host) {
    List<String> labels = declaredBy(each -> each.name().equals(host));
    AnswerKey.SERVICE_SYMPTOMS.forEach(each -> labels.add(each.label()));
    labels.add(LOST_TELEMETRY);
    for (Placed.Guest guest : Plugins.of(Placed.Guest.class)) {
      Placed.ofRole(guest.name(), names).stream()
          .filter(each -> each.workload().equals(name))
          .forEach(each -> labels.addAll(ofProgram(each.program(), guest.name())));
    }
    byName.putIfAbsent(name, component(name, Kind.SERVICE, labels));
  }

  private List<String> ofProgram(String program, String role) {
    List<String> labels = declaredBy(each -> each.name().equals(role));
    labels.removeIf(
        each -> REQUIRED_KIND.containsKey(each) && !isTarget(program, REQUIRED_KIND.get(each)));
    return labels;
  }

  private boolean isTarget(String name, String kind) {
    return targets.stream()
        .anyMatch(each -> each.component().equals(name) && each.kind().equals(kind));
  }

  private static List<String> declaredBy(Predicate<FaultProvider> isIncluded) {
    return Plugins.of(FaultProvider.class).stream()
        .filter(isIncluded)
        .flatMap(each -> each.faults().stream())
        .flatMap(type -> type.classes().stream())
        .map(FaultClass::label)
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static Component component(String name, Kind kind, List<String> labels) {
    List<FaultClass> classes =
        FaultTypes.classes().stream().filter(each -> labels.contains(each.label())).toList();
    return new Component(name, kind, classes);
  }
}
