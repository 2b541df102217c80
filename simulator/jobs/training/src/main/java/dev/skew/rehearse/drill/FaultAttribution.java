package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Charges each problem of the cluster to the faults that can be behind it, once a second.
 *
 * <p>A problem that names its cause belongs to that fault. Any other is a side effect. It goes to
 * the faults that are present in its system, preferably on its nodes, or else to the fault that had
 * effects there most recently. It stays with them for as long as it lasts.
 */
final class FaultAttribution {

  private final DrillIncidents incidents;
  private final Map<String, String> rolesByNode = new HashMap<>(); // never iterated

  /** The systems that use a data store or run in pods, so that any fault can reach them. */
  private final Set<String> dependentRoles = new HashSet<>(); // never iterated

  private final Map<DrillIncident, FaultRecord> records = new LinkedHashMap<>();

  /** The faults to which each side effect of the previous second was charged; never iterated. */
  private Map<Finding, List<FaultRecord>> previousOwners = Map.of();

  FaultAttribution(Cluster cluster, DrillIncidents incidents) {
    this.incidents = incidents;
    cluster.members().forEach(each -> rolesByNode.put(each.id().name(), each.role()));
    Names names = Names.of(cluster.scenario());
    for (SystemSchema system : SystemSchema.all()) {
      if (!system.storeUses(cluster.scenario()).isEmpty()
          || Placed.hasServers(system.name(), names)) {
        dependentRoles.add(system.name());
      }
    }
  }

  FaultRecord of(DrillIncident incident) {
    return records.getOrDefault(incident, new FaultRecord(incident));
  }

  /**
   * @param roles the systems that serve requests or keep writes
   * @param isHurt whether such a system fails requests or loses writes
   */
  void onSecond(int second, List<Finding> findings, List<String> roles, Predicate<String> isHurt) {
    incidents.all().forEach(each -> records.computeIfAbsent(each, FaultRecord::new));
    List<FaultRecord> unrepaired = select(all(), each -> each.lastProblem() == second - 1);
    records.values().forEach(each -> each.begin(second));

    List<Finding> sideEffects = new ArrayList<>();
    for (Finding finding : findings) {
      List<FaultRecord> causes = causesOf(finding);
      causes.forEach(each -> each.see(finding.problem()));
      if (causes.isEmpty()) {
        sideEffects.add(finding);
      }
    }
    chargeSideEffects(sideEffects);
    findings.forEach(each -> chargeSilence(each.problem(), unrepaired));
    for (String role : roles) {
      suspectsOf(role, List.of()).forEach(each -> each.suspect(role, isHurt.test(role)));
    }
  }

  private List<FaultRecord> causesOf(Finding finding) {
    RecoveryProblem problem = finding.problem();
    List<FaultRecord> matching = select(all(), each -> each.incident().explains(problem));
    return finding.entry().isEmpty()
        ? select(matching, each -> !isSuperseded(each, problem))
        : select(matching, each -> each.incident().entry().equals(finding.entry()));
  }

  /** Whether a fault was over before another began that accounts for the problem as well. */
  private boolean isSuperseded(FaultRecord fault, RecoveryProblem problem) {
    boolean isOfServer = problem.kind() == RecoveryProblem.Kind.SERVER;
    return records.values().stream()
        .filter(later -> fault.isSettledAt(RecoveryTracker.second(later.incident().startNanos())))
        .anyMatch(
            later ->
                later.incident().explains(problem)
                    || (isOfServer && later.isOpen() && affectsAny(later, problem.nodes())));
  }

  private void chargeSideEffects(List<Finding> sideEffects) {
    Map<Finding, List<FaultRecord>> owners = new LinkedHashMap<>();
    for (Finding each : sideEffects) {
      List<FaultRecord> known = previousOwners.getOrDefault(each, List.of());
      owners.put(each, known.isEmpty() ? suspectsOf(each.role(), each.problem().nodes()) : known);
    }
    owners.forEach((finding, faults) -> faults.forEach(each -> each.charge(finding.problem())));
    previousOwners = owners;
  }

  /** A server that is down or frozen hides its other faults, which is no repair. */
  private static void chargeSilence(RecoveryProblem problem, List<FaultRecord> unrepaired) {
    if (problem.cause().filter(List.of(FaultClass.CRASH, FaultClass.PAUSE)::contains).isPresent()
        && problem.kind() == RecoveryProblem.Kind.SERVER) {
      select(unrepaired, each -> affectsAny(each, problem.nodes()))
          .forEach(each -> each.charge(problem));
    }
  }

  /**
   * The faults that can have a side effect in a system. If all of those are over, the effect says
   * nothing about them while another fault is open.
   */
  private List<FaultRecord> suspectsOf(String role, List<String> nodes) {
    List<FaultRecord> near = select(all(), each -> reaches(each.incident(), role));
    List<FaultRecord> open = select(near, FaultRecord::isOpen);
    if (open.isEmpty()) {
      return records.values().stream().anyMatch(FaultRecord::isOpen)
          ? List.of()
          : latest(orElse(near, all()));
    }
    List<FaultRecord> closest = orElse(select(open, each -> affectsAny(each, nodes)), open);
    return orElse(select(closest, FaultRecord::isPresent), latest(closest));
  }

  /** A fault of a client or a workload, or one without a place, can reach any system. */
  private boolean reaches(DrillIncident incident, String role) {
    return role.isEmpty()
        || dependentRoles.contains(role)
        || incident.isUnlocated()
        || incident.affected().stream()
            .map(name -> rolesByNode.getOrDefault(name, Topology.CLIENT))
            .anyMatch(each -> each.equals(role) || each.equals(Topology.CLIENT));
  }

  private static boolean affectsAny(FaultRecord fault, List<String> nodes) {
    return nodes.stream().anyMatch(fault.incident()::affects);
  }

  private static List<FaultRecord> latest(List<FaultRecord> faults) {
    int second = faults.stream().mapToInt(FaultRecord::lastTrouble).max().orElse(0);
    return select(faults, each -> each.lastTrouble() == second);
  }

  private List<FaultRecord> all() {
    return List.copyOf(records.values());
  }

  private static List<FaultRecord> select(List<FaultRecord> faults, Predicate<FaultRecord> test) {
    return faults.stream().filter(test).toList();
  }

  private static List<FaultRecord> orElse(List<FaultRecord> preferred, List<FaultRecord> other) {
    return preferred.isEmpty() ? other : preferred;
  }

  long estimatedBytes() {
    return records.values().stream().mapToLong(FaultRecord::estimatedBytes).sum();
  }
}
