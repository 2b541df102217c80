package dev.skew.rehearse.maturity;

import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.maturity.PastRun.Met;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * How past runs tell of an item: by cases in which it was shown, or was not. Each of the last five
 * cases is worth a point.
 *
 * @param what was shown, as {@code wrong clocks found in drills}
 * @param deed what shows it once more
 * @param cases from runs, the latest first in both
 */
record Proof(String what, String deed, Function<List<PastRun>, List<Boolean>> cases) {

  /** Nothing that a run could show. */
  static final Proof NONE = new Proof("", "", runs -> List.of());

  /** People find such faults in drills, and earn a medal at least as good. */
  static Proof found(String what, String deed, Medal atLeast, FaultClass... classes) {
    return new Proof(
        what,
        deed,
        ofFaults(
            fault -> fault.detection() != null,
            fault -> fault.detection() != null && fault.detection().compareTo(atLeast) <= 0,
            classes));
  }

  /**
   * Alerts tell of such faults.
   *
   * @param names what the names of such alerts hold, in small letters
   */
  static Proof alerted(String what, String deed, String names, FaultClass... classes) {
    Predicate<String> isOfThisKind = Pattern.compile(names, Pattern.CASE_INSENSITIVE).asPredicate();
    return new Proof(
        what,
        deed,
        ofFaults(fault -> true, fault -> fault.alerts().stream().anyMatch(isOfThisKind), classes));
  }

  private static Function<List<PastRun>, List<Boolean>> ofFaults(
      Predicate<Met> isCase, Predicate<Met> isShown, FaultClass... classes) {
    Set<FaultClass> kinds = Set.of(classes);
    return runs ->
        runs.stream()
            .flatMap(run -> run.faults().stream())
            .filter(fault -> fault.classes().stream().anyMatch(kinds::contains))
            .filter(isCase)
            .map(isShown::test)
            .toList();
  }

  /** Every run that qualifies shows it or does not. */
  static Proof ofRuns(
      String what, String deed, Predicate<PastRun> isCase, Predicate<PastRun> isShown) {
    return new Proof(what, deed, runs -> runs.stream().filter(isCase).map(isShown::test).toList());
  }

  /** Drills whose scenario was rehearsed before, and which went no worse than that time. */
  static List<Boolean> noWorseThanBefore(List<PastRun> runs) {
    List<PastRun> drills = runs.stream().filter(run -> run.medal() != null).toList();
    List<Boolean> cases = new ArrayList<>();
    for (int i = 0; i < drills.size(); i++) {
      PastRun drill = drills.get(i);
      drills.stream()
          .skip(i + 1L)
          .filter(earlier -> earlier.scenario().equals(drill.scenario()))
          .findFirst()
          .ifPresent(earlier -> cases.add(isNoWorse(drill, earlier)));
    }
    return cases;
  }

  private static boolean isNoWorse(PastRun drill, PastRun earlier) {
    return drill.medal() != null
        && earlier.medal() != null
        && drill.medal() != Medal.FAIL
        && drill.medal().compareTo(earlier.medal()) <= 0;
  }
}
