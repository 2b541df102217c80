package dev.skew.rehearse.search;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.SearchEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Which faults make sense in a scenario. Nobody lies and no operator acts: a promise that holds
 * only among the honest is not broken by a liar.
 */
final class FaultMenu {

  private FaultMenu() {}

  /** The faults of each role in turn, then those that choose their own targets. */
  static List<FaultKind> of(Scenario scenario) {
    List<String> roles =
        scenario.topology().nodes().stream()
            .map(Topology.Node::roleName)
            .filter(role -> !role.equals(Topology.CLIENT))
            .distinct()
            .toList();
    List<FaultKind> kinds = new ArrayList<>();
    for (String role : roles) {
      List<String> groups = groups(role, roles.size() == 1 ? "" : "/role:" + role);
      add(
          kinds,
          roles.size() == 1 ? "" : " of " + role,
          entry ->
              entry.targets() != null
                  ? List.of()
                  : groups.subList(0, groups.size() - (entry.needsPeers() ? 1 : 0)));
    }
    FaultScope scope = Names.of(scenario);
    add(kinds, "", entry -> entry.targets() == null ? List.of() : entry.targets().apply(scope));
    return List.copyOf(kinds);
  }

  private static List<String> groups(String role, String filter) {
    List<String> groups =
        new ArrayList<>(
            SystemSchema.of(role).electsLeader()
                ? List.of("follower", "leader")
                : List.of("1" + filter));
    List.of("minority", "majority", "all").forEach(group -> groups.add(group + filter));
    return groups;
  }

  private static void add(
      List<FaultKind> kinds, String suffix, Function<SearchEntry, List<String>> targetsOf) {
    for (FaultType<?> type : FaultTypes.all()) {
      for (SearchEntry entry : type.searchEntries()) {
        List<String> targets = targetsOf.apply(entry);
        String command = (type.verb().call() + " " + entry.flags()).strip();
        if (!targets.isEmpty()) {
          kinds.add(
              new FaultKind(
                  entry.name() + suffix, command, entry.strengths(), entry.targetFlag(), targets));
        }
      }
    }
  }
}
