package dev.skew.rehearse.drill;

import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.measure.HealthSampler.Sample;
import dev.skew.rehearse.scenario.DrillPart.Clue;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A fault and its aftereffects, from its start until recovery. */
final class DrillIncident {

  /** Callers can be made to tolerate these, so they need not end. */
  static final List<FaultClass> TOLERABLE =
      List.of(FaultClass.SLOW_SERVICE, FaultClass.FAILING_SERVICE, FaultClass.OVERLOAD);

  static final List<FaultClass> SERVICE_SYMPTOMS =
      List.of(FaultClass.FAILING_SERVICE, FaultClass.SLOW_SERVICE, FaultClass.CRASH);

  private final long startNanos;
  private final String entry;
  private final String line;
  private final Fault fault;
  private final boolean scoresJudgment;
  private final List<FaultClass> classes;
  private final FaultLocations locations;
  private final Set<String> affected = new TreeSet<>();
  private final Set<String> selected = new TreeSet<>();
  private long lastStartNanos;
  private boolean isTimed;
  private int activeCount;
  private long endedNanos;

  DrillIncident(
      long startNanos,
      FaultEvent.Injected injected,
      List<FaultClass> classes,
      FaultLocations locations,
      boolean scoresJudgment) {
    this.fault = injected.command().fault();
    this.scoresJudgment = scoresJudgment;
    this.startNanos = startNanos;
    this.endedNanos = startNanos;
    this.entry = injected.entry();
    this.line = injected.line();
    this.classes = classes;
    this.locations = locations;
  }

  void onInjected(long atNanos, FaultEvent.Injected injected) {
    lastStartNanos = atNanos;
    isTimed |= injected.command().duration().isPresent();
    injected.nodes().stream().map(NodeId::name).forEach(selected::add);
    affected.addAll(selected);
    Fault step = injected.command().fault();
    affected.addAll(locations.resolve(FaultTypes.of(step).placeOf(step)));
    activeCount += FaultTypes.of(step).staysActive(injected.command()) ? 1 : 0;
  }

  void onCleared(long atNanos) {
    activeCount = Math.max(0, activeCount - 1);
    endedNanos = atNanos;
  }

  /** Ends a clock fault once NTP runs on all its nodes; the clocks show any remaining skew. */
  void onNtpEnabled(long atNanos, List<NodeId> nodes) {
    if (classes.contains(FaultClass.CLOCK)
        && nodes.stream().map(NodeId::name).toList().containsAll(affected)) {
      activeCount = 0;
      endedNanos = atNanos;
    }
  }

  /** Its first command. */
  Fault fault() {
    return fault;
  }

  String line() {
    return line;
  }

  /** Whether it applies to no node or component in particular. */
  boolean isUnlocated() {
    return affected.isEmpty();
  }

  FaultClass faultClass() {
    return classes.get(0);
  }

  long startNanos() {
    return startNanos;
  }

  /** The start of its latest occurrence. */
  long lastStartNanos() {
    return lastStartNanos;
  }

  /** Whether it has a duration, after which it ends by itself. */
  boolean isTimed() {
    return isTimed;
  }

  boolean isActive() {
    return activeCount > 0;
  }

  /** Whether it applies to a node, or to the system or service of that node. */
  boolean affects(String node) {
    return affected.contains(node);
  }

  /** Whether it applies to this node in particular. */
  boolean selects(String node) {
    return selected.contains(node);
  }

  /** Whether a problem is this fault itself or its direct result. */
  boolean explains(RecoveryProblem problem) {
    return problem.cause().filter(classes::contains).isPresent()
        && (affected.isEmpty()
            || problem.nodes().isEmpty()
            || problem.nodes().stream().anyMatch(affected::contains));
  }

  /** The fault as model 1 scores it: resolved by the first 30 healthy seconds. */
  HiddenFault toFault(HealthSampler signs) {
    long resolvedNanos = resolvedNanos(signs);
    return asFault(resolvedNanos, resolvedNanos);
  }

  HiddenFault resolvedAt(long resolvedNanos) {
    return asFault(
        resolvedNanos, isActive() ? Long.MAX_VALUE : Math.max(resolvedNanos, endedNanos));
  }

  private HiddenFault asFault(long resolvedNanos, long clearedNanos) {
    List<FaultClass> causes = scoresJudgment ? specificCauses() : classes;
    FaultClass faultClass = causes.get(0);
    Optional<Clue> hint = locations.hint(entry);
    return new HiddenFault(
        entry,
        line,
        Stream.of(causes, classes, symptoms()).flatMap(List::stream).distinct().toList(),
        causes,
        hint.map(Clue::where).orElse(faultClass.whereToLook()),
        hint.map(Clue::what).orElse("fault class: " + faultClass.label()),
        acceptedNodeSets(),
        isCourseFaultOfService(),
        startNanos,
        resolvedNanos,
        clearedNanos,
        scoresJudgment ? HiddenFault.COURSE_LOOKBACK_NANOS : HiddenFault.LOOKBACK_NANOS);
  }

  /** A change that is a fault only by its effect has no declared cause. */
  private List<FaultClass> specificCauses() {
    List<FaultClass> declared = FaultTypes.causes(fault);
    return declared.isEmpty() ? List.of(faultClass()) : declared;
  }

  /** In a course drill, it is not wrong to start with what any fault of a service looks like. */
  private List<FaultClass> symptoms() {
    return isCourseFaultOfService() ? SERVICE_SYMPTOMS : List.of();
  }

  private boolean isCourseFaultOfService() {
    return scoresJudgment && locations.isService(FaultTypes.of(fault).placeOf(fault));
  }

  private List<Set<String>> acceptedNodeSets() {
    if (affected.isEmpty()) {
      return List.of();
    }
    if (faultClass().equals(FaultClass.PARTITION)) {
      // A rule or a qdisc may also be claimed for the hosts that have it.
      boolean isOnHosts = scoresJudgment && !specificCauses().contains(FaultClass.PARTITION);
      return isOnHosts
          ? Stream.concat(Stream.of(affected), partitionNodeSets().stream()).distinct().toList()
          : partitionNodeSets();
    }
    if (faultClass().equals(FaultClass.VERSIONS)) {
      return versionNodeSets();
    }
    return selected.isEmpty() && (isCourseFaultOfService() || !TOLERABLE.contains(faultClass()))
        ? systemNodeSets()
        : List.of(affected);
  }

  /** A fault of a whole system, such as a full quota, may be claimed for any member or for none. */
  private List<Set<String>> systemNodeSets() {
    List<Set<String>> acceptedNodeSets = new ArrayList<>(List.of(affected, Set.of()));
    affected.forEach(node -> acceptedNodeSets.add(Set.of(node)));
    return acceptedNodeSets;
  }

  /** A claim must name the smaller side, regardless of which side was targeted. */
  private List<Set<String>> partitionNodeSets() {
    Set<String> rest = new TreeSet<>(locations.servers());
    rest.removeAll(affected);
    if (rest.isEmpty() || affected.size() < rest.size()) {
      return List.of(affected);
    }
    return affected.size() == rest.size() ? List.of(affected, rest) : List.of(rest);
  }

  /** A claim may name the nodes of either version, or all of them. */
  private List<Set<String>> versionNodeSets() {
    Set<String> all = new TreeSet<>();
    affected.forEach(node -> all.addAll(locations.resolve(FaultLocations.kindOf(node))));
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(affected);
    return rest.isEmpty() ? List.of(affected) : List.of(affected, rest, all);
  }

  private long resolvedNanos(HealthSampler signs) {
    List<Sample> seconds = signs.samples();
    int healthySeconds = 0;
    for (int i = 0; i < seconds.size(); i++) {
      Sample second = seconds.get(i);
      healthySeconds = second.atNanos() >= startNanos && isHealthy(second) ? healthySeconds + 1 : 0;
      long sinceNanos = second.atNanos() - HiddenFault.STABLE_NANOS;
      boolean isLongEnough =
          healthySeconds > 0 && seconds.get(i - healthySeconds + 1).atNanos() <= sinceNanos;
      if (isLongEnough
          && signs.successRatio(sinceNanos, second.atNanos()) >= HealthSampler.HEALTHY_RATIO) {
        return sinceNanos;
      }
    }
    return Long.MAX_VALUE;
  }

  private boolean isHealthy(Sample second) {
    return second.hasLeader()
        && second.divergent() == 0
        && second.wronglyQuarantined() == 0
        && isCleared(second);
  }

  /** Whether the fault itself has stopped causing harm. */
  private boolean isCleared(Sample second) {
    boolean hasEnded = activeCount == 0 && second.atNanos() >= endedNanos;
    FaultClass faultClass = classes.get(0);
    if (faultClass.equals(FaultClass.CLOCK)) {
      return hasEnded && affected.stream().noneMatch(second.skewed()::contains);
    }
    if (faultClass.equals(FaultClass.VERSIONS)) {
      return hasEnded && second.versions() <= 1;
    }
    return hasEnded
        || TOLERABLE.contains(faultClass)
        || (faultClass.equals(FaultClass.LIAR) && second.excluded().containsAll(affected));
  }
}
