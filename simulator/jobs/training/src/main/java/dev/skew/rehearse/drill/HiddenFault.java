package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A fault that responders must detect, as it occurred in this run.
 *
 * @param entry its name in the timeline
 * @param command the command as executed
 * @param classes the accepted fault classes, the most specific first
 * @param causes the classes that are a complete diagnosis; the others are symptoms
 * @param repairedAs the class whose repair works, whichever diagnoses an author has named
 * @param where the hint on where to look, from the scenario if it has one
 * @param hint the hint on the kind of fault, likewise
 * @param acceptedNodeSets the node sets that a claim may name: the targets or an equivalent set;
 *     empty if the fault has no location
 * @param needsPlace whether a claim that names no node or service is incomplete
 * @param acceptsGroup whether a claim for the group of an affected node is incomplete, not wrong
 * @param databases the databases whose primary it affected, which a claim may name instead of the
 *     node
 * @param startNanos its start time, drawn from its window
 * @param resolvedNanos when the cluster recovered from it, whatever became of other faults; {@link
 *     Long#MAX_VALUE} for never
 * @param clearedNanos when both the fault and its effects had ended; later than its resolution if
 *     the cluster tolerates it
 * @param lookbackNanos how long it can be claimed after that
 */
public record HiddenFault(
    String entry,
    String command,
    List<FaultClass> classes,
    List<FaultClass> causes,
    FaultClass repairedAs,
    String where,
    String hint,
    List<Set<String>> acceptedNodeSets,
    boolean needsPlace,
    boolean acceptsGroup,
    List<String> databases,
    long startNanos,
    long resolvedNanos,
    long clearedNanos,
    long lookbackNanos) {

  /**
   * How long the cluster must stay healthy before an incident is resolved, like an alert's {@code
   * for}.
   */
  public static final long STABLE_NANOS = 30 * SimTime.SECOND;

  /** How long a cleared fault remains detectable, which is the lookback of queries. */
  static final long LOOKBACK_NANOS = 2 * 60 * SimTime.SECOND;

  /**
   * How long a cleared fault remains detectable in a course drill, which leaves time for a
   * diagnosis after the repair.
   */
  static final long COURSE_LOOKBACK_NANOS = 10 * SimTime.MINUTE;

  public HiddenFault {
    causes = List.copyOf(causes);
    classes = List.copyOf(classes);
    databases = List.copyOf(databases);
    acceptedNodeSets = acceptedNodeSets.stream().map(Set::copyOf).toList();
  }

  /** A fault for which a claim must name the node itself, and not its group. */
  public HiddenFault(
      String entry,
      String command,
      List<FaultClass> classes,
      List<FaultClass> causes,
      String where,
      String hint,
      List<Set<String>> acceptedNodeSets,
      boolean needsPlace,
      long startNanos,
      long resolvedNanos,
      long clearedNanos,
      long lookbackNanos) {
    this(
        entry,
        command,
        classes,
        causes,
        classes.get(0),
        where,
        hint,
        acceptedNodeSets,
        needsPlace,
        /* acceptsGroup= */ false,
        List.of(),
        startNanos,
        resolvedNanos,
        clearedNanos,
        lookbackNanos);
  }

  public FaultClass what() {
    return classes.get(0);
  }

  /** The names of the affected nodes, sorted. */
  public List<String> nodes() {
    return acceptedNodeSets.isEmpty()
        ? List.of()
        : acceptedNodeSets.get(0).stream().sorted().toList();
  }

  /** The claim that diagnoses it completely, as a shell command. */
  public String answer() {
    return new Claim("", startNanos, what(), nodes()).line();
  }

  public boolean isResolved() {
    return resolvedNanos != Long.MAX_VALUE;
  }

  /** Whether the fault or its effects can be observed. */
  public boolean isObservableAt(long atNanos) {
    return atNanos >= startNanos && atNanos - lookbackNanos <= clearedNanos;
  }

  /** Whether the fault or its effects are present. */
  boolean isActiveAt(long atNanos) {
    return atNanos >= startNanos && atNanos < clearedNanos;
  }

  /**
   * Whether a claim detects this fault. The claim must give an accepted class while the fault is
   * observable, at least half of the affected nodes of one kind, and more correct nodes than wrong
   * ones. A claim of a partition among etcd members therefore need not list the isolated stores.
   * Retry storms and faults without a location need no nodes.
   *
   * @param others all faults of the drill; nodes of other faults of the same class count as correct
   */
  boolean isDetectedBy(Claim claim, Collection<HiddenFault> others) {
    FaultClass claimedClass = claim.faultClass();
    return claimedClass != null
        && classes.contains(claimedClass)
        && isObservableAt(claim.atNanos())
        && (isLocatedBy(claim, others) || namesGroup(claim));
  }

  private boolean namesGroup(Claim claim) {
    return acceptsGroup
        && nodes().stream()
            .map(FaultLocations::kindOf)
            .map(List::of)
            .anyMatch(claim.named()::equals);
  }

  boolean isLocatedBy(Claim claim, Collection<HiddenFault> others) {
    FaultClass claimedClass = claim.faultClass();
    if (acceptedNodeSets.isEmpty()
        || FaultClass.RETRY_STORM.equals(claimedClass)
        || databases.stream().map(List::of).anyMatch(claim.named()::equals)) {
      return true;
    }
    Set<String> sameClassNodes = new HashSet<>(); // never iterated
    for (HiddenFault other : others) {
      if (!other.equals(this)
          && other.classes.contains(claimedClass)
          && other.isObservableAt(claim.atNanos())) {
        other.acceptedNodeSets.forEach(sameClassNodes::addAll);
      }
    }
    return acceptedNodeSets.stream()
        .anyMatch(nodeSet -> matchesNodes(nodeSet, sameClassNodes, claim.nodes()));
  }

  /** Whether a claim detects this fault, and would have been wrong for another place. */
  boolean isSingledOutBy(Claim claim, Collection<HiddenFault> others) {
    boolean fitsAnyPlace =
        acceptedNodeSets.isEmpty()
            || acceptedNodeSets.contains(Set.<String>of())
            || FaultClass.VERSIONS.equals(what())
            || FaultClass.RETRY_STORM.equals(claim.faultClass());
    return !fitsAnyPlace && isDetectedBy(claim, others) && isLocatedBy(claim, others);
  }

  /** Whether a claim detects this fault and names its cause. */
  boolean isDiagnosedBy(Claim claim, Collection<HiddenFault> others) {
    return isDetectedBy(claim, others)
        && causes.contains(claim.faultClass())
        && isLocatedBy(claim, others)
        && !(needsPlace && claim.nodes().isEmpty());
  }

  /** When its cause was first claimed, or else a symptom of it. */
  public OptionalLong claimedNanos(List<Claim> claims, Collection<HiddenFault> others) {
    return bestClaim(claims, others).stream().mapToLong(Claim::atNanos).findFirst();
  }

  /** The first claim of its cause, or else of a symptom of it. */
  Optional<Claim> bestClaim(List<Claim> claims, Collection<HiddenFault> others) {
    return Stream.concat(
            claims.stream().filter(each -> isDiagnosedBy(each, others)),
            claims.stream().filter(each -> isDetectedBy(each, others)))
        .findFirst();
  }

  private static boolean matchesNodes(
      Set<String> nodeSet, Set<String> sameClassNodes, List<String> claimedNodes) {
    if (nodeSet.isEmpty()) {
      return claimedNodes.isEmpty();
    }
    long correct =
        claimedNodes.stream()
            .filter(node -> nodeSet.contains(node) || sameClassNodes.contains(node))
            .count();
    return 2 * correct > claimedNodes.size()
        && nodeSet.stream()
            .map(FaultLocations::kindOf)
            .distinct()
            .anyMatch(kind -> covers(nodeSet, kind, claimedNodes));
  }

  private static boolean covers(Set<String> nodeSet, String kind, List<String> claimedNodes) {
    List<String> affected = new ArrayList<>(nodeSet);
    affected.removeIf(node -> !FaultLocations.kindOf(node).equals(kind));
    return 2 * affected.stream().filter(claimedNodes::contains).count() >= affected.size();
  }
}
