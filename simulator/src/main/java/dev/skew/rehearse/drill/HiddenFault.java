package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A fault of the scenario's timeline, as this run had it.
 *
 * @param entry its name in the timeline
 * @param command as it was carried out
 * @param classes the right words for it, the exact one first
 * @param where to look first, in the scenario's words if it has any
 * @param hint what it is, likewise
 * @param sides names of the nodes that a claim may be about: those that it was done to, or whom one
 *     would name in their stead; none where the fault has no place
 * @param beganNanos when it began, drawn from its window
 * @param resolvedNanos when the cluster had recovered from it; {@link Long#MAX_VALUE} for never
 * @param goneNanos when neither the fault nor its effects were left; later than its resolution if
 *     the cluster tolerates it
 */
public record HiddenFault(
    String entry,
    String command,
    List<FaultClass> classes,
    String where,
    String hint,
    List<Set<String>> sides,
    long beganNanos,
    long resolvedNanos,
    long goneNanos) {

  /** How long all must be well before an incident is over: as long as an alert waits. */
  public static final long HELD_NANOS = 30 * SimTime.SECOND;

  /** How long after a fault one may still find it: queries look back as far. */
  static final long SEEN_NANOS = 2 * 60 * SimTime.SECOND;

  public HiddenFault {
    classes = List.copyOf(classes);
    sides = sides.stream().map(Set::copyOf).toList();
  }

  public FaultClass what() {
    return classes.get(0);
  }

  /** Names of the nodes that it is about, in their order. */
  public List<String> nodes() {
    return sides.isEmpty() ? List.of() : sides.get(0).stream().sorted().toList();
  }

  public boolean isResolved() {
    return resolvedNanos != Long.MAX_VALUE;
  }

  /** Whether it, or what it did, is there to be found. */
  public boolean isSeenAt(long atNanos) {
    return atNanos >= beganNanos && atNanos - SEEN_NANOS <= goneNanos;
  }

  /** Whether there is something wrong because of it. */
  boolean isOpenAt(long atNanos) {
    return atNanos >= beganNanos && atNanos < goneNanos;
  }

  /**
   * Whether a claim finds this fault. It says one of the right words while the fault is to be seen,
   * and names the right nodes: at least half of those that the fault touches of some kind, and more
   * right ones than wrong ones. So who sees a partition among members of etcd need not know which
   * stores it cuts off. A fault without a place needs no nodes, nor does a storm, which is
   * everywhere.
   *
   * @param others what else is wrong; nodes of faults of the same class are not wrong ones
   */
  boolean isFoundBy(Claim claim, Collection<HiddenFault> others) {
    FaultClass said = claim.what();
    if (said == null || !classes.contains(said) || !isSeenAt(claim.atNanos())) {
      return false;
    }
    if (sides.isEmpty() || said.equals(FaultClass.RETRY_STORM)) {
      return true;
    }
    Set<String> alike = new HashSet<>(); // never iterated
    for (HiddenFault other : others) {
      if (!other.equals(this) && other.classes.contains(said) && other.isSeenAt(claim.atNanos())) {
        other.sides.forEach(alike::addAll);
      }
    }
    return sides.stream().anyMatch(side -> isAbout(side, alike, claim.nodes()));
  }

  private static boolean isAbout(Set<String> side, Set<String> alike, List<String> named) {
    if (side.isEmpty()) {
      return named.isEmpty();
    }
    long right = named.stream().filter(node -> side.contains(node) || alike.contains(node)).count();
    return 2 * right > named.size()
        && side.stream().map(Places::kindOf).distinct().anyMatch(kind -> covers(side, kind, named));
  }

  private static boolean covers(Set<String> side, String kind, List<String> named) {
    List<String> touched = new ArrayList<>(side);
    touched.removeIf(node -> !Places.kindOf(node).equals(kind));
    return 2 * touched.stream().filter(named::contains).count() >= touched.size();
  }
}
