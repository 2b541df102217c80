package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Platform;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.ZoneDemand;
import dev.skew.setup.metrics.Measurements;
import dev.skew.setup.question.Weights;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the zones of a system in its manifests and metrics, and places its machines in them. */
final class Zones {

  private static final int USUAL_COUNT = 3;
  private static final int MAX_COUNT = 26;

  private final Notes notes;
  private final Map<Node, ZoneDemand> demands = new LinkedHashMap<>();
  private final Set<String> named = new TreeSet<>();

  Zones(List<Node> order, Measurements measurements, Optional<Platform> platform, Notes notes) {
    this.notes = notes;
    for (Node node : order) {
      ZoneDemand stated = demandOf(node.component, platform);
      List<String> measured =
          measurements.programs().stream()
              .filter(each -> MeasuredServices.isNamedAfter(each, node))
              .flatMap(each -> each.zones().stream())
              .map(ZoneDemand::nameOf)
              .toList();
      Stream.of(stated.allowed(), stated.excluded(), measured).forEach(named::addAll);
      // A pod can move to another zone, but a machine stays where it is.
      boolean isLocated = !measured.isEmpty() && !node.isHosted();
      demands.put(node, isLocated ? new ZoneDemand(measured, List.of(), 1) : stated);
    }
    if (order.stream().anyMatch(Node::isHosted)) {
      measurements.clusterZones().forEach(each -> named.add(ZoneDemand.nameOf(each)));
    }
  }

  static ZoneDemand demandOf(Component component, Optional<Platform> platform) {
    return platform
        .filter(any -> component.container().isPresent())
        .map(each -> each.zonesOf(component))
        .orElse(ZoneDemand.NONE);
  }

  /**
   * Places the nodes, and returns the names of the zones; none if there is only one.
   *
   * @throws InitException if the corrected number contradicts the inputs
   */
  List<String> choose(Optional<Integer> corrected) {
    int count = corrected.orElseGet(this::estimate);
    if (count == 1) {
      return List.of();
    }
    if (count < named.size()) {
      throw new InitException(
          "the inputs name %d zones, but the draft can have only %d; raise --set zones, name fewer inputs, or ignore zones with --set zones=1"
              .formatted(named.size(), count));
    }
    Set<String> names = new LinkedHashSet<>(named);
    for (char letter = 'a'; names.size() < count; letter++) {
      names.add("zone-" + letter);
    }
    List<String> zones = List.copyOf(names);
    demands.forEach((node, demand) -> place(node, demand, zones));
    return zones;
  }

  private int estimate() {
    int least =
        demands.values().stream()
            .mapToInt(each -> each.least() + each.excluded().size())
            .max()
            .orElse(1);
    if (least > Math.max(1, named.size())) {
      int count = Math.min(MAX_COUNT, Math.max(USUAL_COUNT, least));
      notes.ask(
          Weights.ASSUMED_ZONES,
          "There are %d zones; the manifests use several, but do not say how many".formatted(count),
          "--set zones=2",
          Decisions.zones());
      return count;
    }
    if (named.size() > 1) {
      notes.assume(
          "There are no zones besides those that the inputs name", named.toArray(String[]::new));
      return Math.min(MAX_COUNT, named.size());
    }
    if (demands.keySet().stream()
        .anyMatch(
            each -> !each.isAdded && each.role() != Node.Role.INGRESS && each.instances() > 1)) {
      notes.ask(
          Weights.SINGLE_ZONE,
          "Everything runs in one zone, so the loss of a zone is not tested",
          "--set zones=3",
          Decisions.zones());
    }
    return 1;
  }

  private void place(Node node, ZoneDemand demand, List<String> zones) {
    node.zones = demand.among(zones);
    boolean isOpen =
        demand.equals(ZoneDemand.NONE)
            && node.server() == node
            && node.role() != Node.Role.EXTERNAL;
    if (node.role() == Node.Role.INGRESS && !node.is(Product.Kind.PROXY)) {
      node.growTo(zones.size());
      notes.assume("An ingress has an instance in each zone", node.name);
    } else if (isOpen && node.isHosted()) {
      notes.assume(
          "Pods that nothing spreads over zones, so the real ones may share one", node.name);
    } else if (isOpen) {
      notes.ask(
          Weights.ASSUMED_ZONES,
          "Machines that take the zones in turn, starting with " + zones.get(0),
          "edit topology in " + Starter.SCENARIO_FILE,
          node.ownName);
    }
  }
}
