package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.DrillLog.HintRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes hints in three levels: where to look, the fault class, and the affected nodes. Each
 * concerns the oldest undetected fault and adds a penalty to its time to detect.
 */
public final class Hints {

  /** The penalties for the first, second and third hint. */
  static final List<Integer> PENALTY_SECONDS = List.of(30, 60, 120);

  private final List<HiddenFault> faults;
  private final DrillLog log;
  private final Map<HiddenFault, Integer> levelByFault = new LinkedHashMap<>();
  private final List<Hint> given = new ArrayList<>();

  /**
   * A hint that was given.
   *
   * @param level from 1; 0 if no hint was available
   */
  public record Hint(HintRequest request, int level, String text) {}

  /**
   * Computes all hints of a drill so far.
   *
   * @param faults as returned by {@link DrillMonitor}
   */
  public Hints(List<HiddenFault> faults, DrillLog log) {
    this.faults = List.copyOf(faults);
    this.log = log;
    log.hints().forEach(hint -> given.add(hintFor(hint)));
  }

  /** The hints in request order. */
  public List<Hint> given() {
    return List.copyOf(given);
  }

  /** The hint for a request of the log. Of several equal requests, the last one is meant. */
  public Hint answerTo(HintRequest request) {
    return given.get(log.hints().lastIndexOf(request));
  }

  private Hint hintFor(HintRequest request) {
    for (HiddenFault fault : faults) {
      int level = levelByFault.getOrDefault(fault, 0) + 1;
      boolean isDetected =
          firstDetection(fault).filter(claim -> claim.atNanos() < request.atNanos()).isPresent();
      // A responder cannot know that the cluster has recovered until it has been stable for a
      // while.
      long knownNanos = request.atNanos() - HiddenFault.STABLE_NANOS;
      boolean isActive = fault.isActiveAt(Math.max(fault.startNanos(), knownNanos));
      if (request.atNanos() >= fault.startNanos()
          && isActive
          && !isDetected
          && level <= log.hintLevels()) {
        levelByFault.put(fault, level);
        return new Hint(request, level, text(fault, level));
      }
    }
    return new Hint(request, 0, "no more hints are available");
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

  /** The first claim that names the cause of a fault. */
  Optional<Claim> firstDetection(HiddenFault fault) {
    return log.claims().stream().filter(claim -> fault.isDiagnosedBy(claim, faults)).findFirst();
  }

  /** The number of hints that were given for a fault. */
  int count(HiddenFault fault) {
    return levelByFault.getOrDefault(fault, 0);
  }

  double penaltySeconds(HiddenFault fault) {
    return PENALTY_SECONDS.subList(0, count(fault)).stream().mapToInt(Integer::intValue).sum();
  }
}
