package dev.skew.rehearse.drill;

import dev.skew.rehearse.drill.DrillLog.HintRequest;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes hints in four levels: where to look, the fault class, the affected nodes and the repair.
 * Each concerns the oldest unresolved fault that has hints left, whatever has been claimed. Those
 * before its diagnosis have a penalty.
 *
 * <p>Before model 5, there is no fourth level, and the hints for a fault end with its diagnosis.
 */
public final class Hints {
  /** The summary of the shell command. */
  public static final String DESCRIPTION =
      "get the next hint; hints can lower the medal, and fail an exam";

  /** The penalties for the first, second and third hint. */
  static final List<Integer> PENALTY_SECONDS = List.of(30, 60, 120);

  private static final int REPAIR_LEVEL = DrillLog.ALL_HINTS + 1;

  private final List<HiddenFault> faults;
  private final boolean reachesRepair;
  private final Model model;
  private final ComposeHints compose;
  private final DrillLog log;
  private final Map<HiddenFault, Integer> levelByFault = new LinkedHashMap<>();
  private final Map<HiddenFault, Integer> chargedByFault = new LinkedHashMap<>();
  private final List<Hint> given = new ArrayList<>();

  /**
   * A hint that was given.
   *
   * @param level the level, counted from 1; 0 if no hint was available
   */
  public record Hint(HintRequest request, int level, String text) {}

  /**
   * Computes all hints of a drill so far.
   *
   * @param faults the faults, as returned by {@link DrillMonitor}
   */
  Hints(List<HiddenFault> faults, DrillLog log, Model model, ComposeHints compose) {
    this.reachesRepair = ModelFeature.REPAIR_SCORING.isIn(model);
    this.faults = List.copyOf(faults);
    this.model = model;
    this.compose = compose;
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
          && (reachesRepair || !isDetected)
          && level <= lastLevel()) {
        levelByFault.put(fault, level);
        if (!isDetected && level < REPAIR_LEVEL) {
          chargedByFault.put(fault, level);
        }
        return new Hint(request, level, text(fault, level));
      }
    }
    return new Hint(request, 0, "no more hints are available");
  }

  /** A trainer who withholds any hint also withholds the repair. */
  private int lastLevel() {
    return reachesRepair && log.hintLevels() == DrillLog.ALL_HINTS
        ? REPAIR_LEVEL
        : log.hintLevels();
  }

  private String text(HiddenFault fault, int level) {
    return switch (level) {
      case 1 -> fault.where();
      case 2 -> fault.hint();
      case REPAIR_LEVEL -> "repair: " + RepairHints.of(fault, model, compose);
      default ->
          fault.nodes().isEmpty()
              ? "the fault is not specific to any node"
              : "affected nodes: "
                  + String.join(", ", fault.nodes().stream().map(compose::describe).toList());
    };
  }

  /** The first claim that names the cause of a fault. */
  Optional<Claim> firstDetection(HiddenFault fault) {
    return log.claims().stream().filter(claim -> fault.isDiagnosedBy(claim, faults)).findFirst();
  }

  /** The number of hints that count against the detection of a fault. */
  int count(HiddenFault fault) {
    return chargedByFault.getOrDefault(fault, 0);
  }

  double penaltySeconds(HiddenFault fault) {
    return PENALTY_SECONDS.subList(0, count(fault)).stream().mapToInt(Integer::intValue).sum();
  }
}
