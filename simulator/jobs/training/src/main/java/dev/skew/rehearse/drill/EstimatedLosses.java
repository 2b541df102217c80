package dev.skew.rehearse.drill;

import dev.skew.rehearse.simulation.RecoveryCheck;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Estimates the lost writes of the systems that have no ledger, from their own recovery checks.
 * These are all systems in a frozen model, and otherwise only extensions.
 */
final class EstimatedLosses {

  private static final int LOSS_GAP_SECONDS = 5;

  private final List<RecoveryCheck> checks;
  private final DrillIncidents incidents;
  private final HarmTracker harm;

  /** The writes that exist only on stopped servers, and how many of them the responders caused. */
  private long stranded;

  private long strandedByActions;

  /**
   * Writes that were being lost before the first action, as with two primaries, until that stops.
   */
  private long preexistingLoss;

  private int preexistingLossSecond;

  EstimatedLosses(List<RecoveryCheck> checks, DrillIncidents incidents, HarmTracker harm) {
    this.checks = checks;
    this.incidents = incidents;
    this.harm = harm;
  }

  void onSecond(long atNanos) {
    trackStrandedWrites(atNanos);
    trackPreexistingLoss(RecoveryTracker.second(atNanos));
  }

  private void trackStrandedWrites(long atNanos) {
    long before = stranded;
    stranded = sum(RecoveryCheck::unrecoverableWrites);
    if (stranded > before
        && harm.followsAction(atNanos)
        && incidents.all().stream()
            .allMatch(each -> each.lastStartNanos() < harm.lastActionNanos())) {
      strandedByActions += stranded - before;
    }
  }

  private void trackPreexistingLoss(int second) {
    boolean isContinuing =
        preexistingLoss > 0 && second - preexistingLossSecond <= LOSS_GAP_SECONDS;
    if (isContinuing || !harm.hasActed()) {
      long lost = sum(RecoveryCheck::lostWrites);
      preexistingLossSecond = lost > preexistingLoss ? second : preexistingLossSecond;
      preexistingLoss = lost;
    }
  }

  /**
   * @param reported the writes that the final values of these systems lack
   */
  Map<LossReason, Long> byReason(long reported) {
    long lost = Math.max(reported, sum(RecoveryCheck::lostWrites));
    long excused = Math.min(lost, Math.max(preexistingLoss, stranded - strandedByActions));
    Map<LossReason, Long> counts = new EnumMap<>(LossReason.class);
    counts.put(LossReason.FAILED_SERVER, excused);
    counts.put(LossReason.UNEXPLAINED, lost - excused);
    return counts;
  }

  private long sum(ToLongFunction<RecoveryCheck> value) {
    return checks.stream().mapToLong(value).sum();
  }
}
