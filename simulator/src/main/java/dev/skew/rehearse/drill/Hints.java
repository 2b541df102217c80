package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.DrillLog.HintTaken;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is told to whoever asks: first where to look, then what it is, then which nodes. Each is
 * about the oldest fault that nobody has found, and costs time of that fault's detection.
 */
public final class Hints {

  /** What the first, the second and the third hint cost. */
  static final List<Integer> COST_SECONDS = List.of(30, 60, 120);

  private final List<HiddenFault> faults;
  private final DrillLog log;
  private final Map<HiddenFault, Integer> taken = new LinkedHashMap<>();
  private final List<Hint> given = new ArrayList<>();

  /**
   * What somebody was told.
   *
   * @param level from 1, 0 where there was nothing to be told
   */
  public record Hint(HintTaken asked, int level, String text) {}

  /**
   * Works out all hints of a drill so far.
   *
   * @param faults as a {@link DrillWatch} has them
   */
  public Hints(List<HiddenFault> faults, DrillLog log) {
    this.faults = List.copyOf(faults);
    this.log = log;
    log.hints().forEach(hint -> given.add(answer(hint)));
  }

  /** In the order in which they were asked for. */
  public List<Hint> given() {
    return List.copyOf(given);
  }

  private Hint answer(HintTaken asked) {
    for (HiddenFault fault : faults) {
      int level = taken.getOrDefault(fault, 0) + 1;
      boolean isFound =
          finding(fault).filter(claim -> claim.atNanos() < asked.atNanos()).isPresent();
      // Nobody knows that all is well before it has been so for a while.
      long knownNanos = asked.atNanos() - HiddenFault.HELD_NANOS;
      boolean isOpen = fault.isOpenAt(Math.max(fault.beganNanos(), knownNanos));
      if (asked.atNanos() >= fault.beganNanos()
          && isOpen
          && !isFound
          && level <= log.hintLevels()) {
        taken.put(fault, level);
        return new Hint(asked, level, text(fault, level));
      }
    }
    return new Hint(asked, 0, "no more hints are available");
  }

  private static String text(HiddenFault fault, int level) {
    return switch (level) {
      case 1 -> fault.where();
      case 2 -> fault.hint();
      default ->
          fault.nodes().isEmpty()
              ? "the fault is not specific to any node"
              : "affected nodes: " + String.join(", ", fault.nodes());
    };
  }

  /** The first claim that finds a fault. */
  Optional<Claim> finding(HiddenFault fault) {
    return log.claims().stream().filter(claim -> fault.isFoundBy(claim, faults)).findFirst();
  }

  double costSeconds(HiddenFault fault) {
    return COST_SECONDS.subList(0, taken.getOrDefault(fault, 0)).stream()
        .mapToInt(Integer::intValue)
        .sum();
  }
}
