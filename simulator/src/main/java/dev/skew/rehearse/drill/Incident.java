package dev.skew.rehearse.drill;

import dev.skew.rehearse.measure.VitalSigns;
import dev.skew.rehearse.measure.VitalSigns.Second;
import dev.skew.rehearse.scenario.DrillPart.Clue;
import dev.skew.rehearse.simulation.Problem;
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

/** A fault with what it leaves behind, from its beginning until all is well. */
final class Incident {

  /** Callers can be made to tolerate these, so they need not end. */
  static final List<FaultClass> TOLERABLE =
      List.of(FaultClass.SLOW_SERVICE, FaultClass.FAILING_SERVICE, FaultClass.OVERLOAD);

  private final long beganNanos;
  private final String entry;
  private final String line;
  private final List<FaultClass> classes;
  private final Places places;
  private final Set<String> touched = new TreeSet<>();
  private final Set<String> selected = new TreeSet<>();
  private long repeatedNanos;
  private boolean isTimed;
  private int inForce;
  private long endedNanos;

  Incident(long beganNanos, FaultEvent.Injected injected, List<FaultClass> classes, Places places) {
    this.beganNanos = beganNanos;
    this.endedNanos = beganNanos;
    this.entry = injected.entry();
    this.line = injected.line();
    this.classes = classes;
    this.places = places;
  }

  void began(long atNanos, FaultEvent.Injected injected) {
    repeatedNanos = atNanos;
    isTimed |= injected.command().duration().isPresent();
    injected.nodes().stream().map(NodeId::name).forEach(selected::add);
    touched.addAll(selected);
    Fault fault = injected.command().fault();
    touched.addAll(places.named(FaultTypes.of(fault).placeOf(fault)));
    inForce += FaultTypes.of(fault).staysActive(injected.command()) ? 1 : 0;
  }

  void ended(long atNanos) {
    inForce = Math.max(0, inForce - 1);
    endedNanos = atNanos;
  }

  /** The time daemon runs again: what is left of a wrong clock can be read from it. */
  void disciplined(long atNanos, List<NodeId> nodes) {
    if (classes.contains(FaultClass.CLOCK)
        && nodes.stream().map(NodeId::name).toList().containsAll(touched)) {
      inForce = 0;
      endedNanos = atNanos;
    }
  }

  String entry() {
    return entry;
  }

  FaultClass what() {
    return classes.get(0);
  }

  long beganNanos() {
    return beganNanos;
  }

  /** The start of its latest occurrence. */
  long repeatedNanos() {
    return repeatedNanos;
  }

  /** Whether it has a duration, after which it ends by itself. */
  boolean isTimed() {
    return isTimed;
  }

  boolean isInForce() {
    return inForce > 0;
  }

  /** Whether it applies to a node, or to the system or service of that node. */
  boolean touches(String node) {
    return touched.contains(node);
  }

  /** Whether it applies to this node in particular. */
  boolean selects(String node) {
    return selected.contains(node);
  }

  /** Whether a problem is this fault itself or its direct result. */
  boolean explains(Problem problem) {
    return problem.cause().filter(classes::contains).isPresent()
        && (touched.isEmpty()
            || problem.nodes().isEmpty()
            || problem.nodes().stream().anyMatch(touched::contains));
  }

  /** As model 1 judges it: resolved by the first healthy 30 seconds. */
  HiddenFault asSeenIn(VitalSigns signs) {
    long resolvedNanos = resolvedNanos(signs);
    return asFault(resolvedNanos, resolvedNanos);
  }

  HiddenFault resolvedAt(long resolvedNanos) {
    return asFault(
        resolvedNanos, isInForce() ? Long.MAX_VALUE : Math.max(resolvedNanos, endedNanos));
  }

  private HiddenFault asFault(long resolvedNanos, long goneNanos) {
    FaultClass what = classes.get(0);
    Optional<Clue> clue = places.clue(entry);
    return new HiddenFault(
        entry,
        line,
        classes,
        clue.map(Clue::where).orElse(what.whereToLook()),
        clue.map(Clue::what).orElse("fault class: " + what.label()),
        sides(),
        beganNanos,
        resolvedNanos,
        goneNanos);
  }

  private List<Set<String>> sides() {
    if (touched.isEmpty()) {
      return List.of();
    }
    if (classes.get(0).equals(FaultClass.PARTITION)) {
      return sidesOfPartition();
    }
    if (classes.get(0).equals(FaultClass.VERSIONS)) {
      return sidesOfVersions();
    }
    return selected.isEmpty() && !TOLERABLE.contains(what()) ? sidesOfSystem() : List.of(touched);
  }

  /** A fault of a whole system, such as a full quota, may be claimed for any member or for none. */
  private List<Set<String>> sidesOfSystem() {
    List<Set<String>> sides = new ArrayList<>(List.of(touched, Set.of()));
    touched.forEach(node -> sides.add(Set.of(node)));
    return sides;
  }

  /** One names the smaller side, whichever it was done to. */
  private List<Set<String>> sidesOfPartition() {
    Set<String> rest = new TreeSet<>(places.servers());
    rest.removeAll(touched);
    if (rest.isEmpty() || touched.size() < rest.size()) {
      return List.of(touched);
    }
    return touched.size() == rest.size() ? List.of(touched, rest) : List.of(rest);
  }

  /** Of two versions either may be held for the wrong one, or their being two. */
  private List<Set<String>> sidesOfVersions() {
    Set<String> all = new TreeSet<>();
    touched.forEach(node -> all.addAll(places.named(Places.kindOf(node))));
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(touched);
    return rest.isEmpty() ? List.of(touched) : List.of(touched, rest, all);
  }

  private long resolvedNanos(VitalSigns signs) {
    List<Second> seconds = signs.seconds();
    int held = 0;
    for (int i = 0; i < seconds.size(); i++) {
      Second second = seconds.get(i);
      held = second.atNanos() >= beganNanos && isWell(second) ? held + 1 : 0;
      long sinceNanos = second.atNanos() - HiddenFault.HELD_NANOS;
      boolean isLongEnough = held > 0 && seconds.get(i - held + 1).atNanos() <= sinceNanos;
      if (isLongEnough
          && signs.answeredShare(sinceNanos, second.atNanos()) >= VitalSigns.HEALTHY_SHARE) {
        return sinceNanos;
      }
    }
    return Long.MAX_VALUE;
  }

  private boolean isWell(Second second) {
    return second.isLed()
        && second.divergent() == 0
        && second.wronglyQuarantined() == 0
        && isGone(second);
  }

  /** Whether the fault itself does no harm any more. */
  private boolean isGone(Second second) {
    boolean isOver = inForce == 0 && second.atNanos() >= endedNanos;
    FaultClass what = classes.get(0);
    if (what.equals(FaultClass.CLOCK)) {
      return isOver && touched.stream().noneMatch(second.skewed()::contains);
    }
    if (what.equals(FaultClass.VERSIONS)) {
      return isOver && second.versions() <= 1;
    }
    return isOver
        || TOLERABLE.contains(what)
        || (what.equals(FaultClass.LIAR) && second.silenced().containsAll(touched));
  }
}
