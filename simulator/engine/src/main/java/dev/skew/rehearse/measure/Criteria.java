package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.DataLoss;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.check.LossCause;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Evaluates the five success criteria of a chaos experiment: no permanent data loss, automatic
 * conflict resolution, degradation instead of failure, automatic recovery and a complete audit
 * trail.
 */
final class Criteria {

  /** The minimum fraction of conflicts that must be resolved automatically. */
  static final double CONFLICTS_RESOLVED = 0.99;

  /** The maximum recovery time. */
  static final double RECOVERY_SECONDS = 300;

  private Criteria() {}

  /**
   * The cluster's recovery from faults.
   *
   * @param hadFault whether any fault occurred
   * @param isFaultActive whether one was active when the run ended
   * @param seconds the longest recovery time; infinite if not recovered
   * @param unhealthySeconds how long the cluster had been unhealthy when the run ended, if it was
   * @param neededOperator whether an operator acted before the recovery
   */
  record Recovery(
      boolean hadFault,
      boolean isFaultActive,
      double seconds,
      double unhealthySeconds,
      boolean neededOperator) {}

  /** The totals of the checkers of all stores. */
  static DataLoss lossIn(Verdicts verdicts) {
    ToLongFunction<String> count = name -> (long) verdicts.measure("acknowledged-writes", name);
    return new DataLoss(
        count.applyAsLong("acknowledged"),
        count.applyAsLong("lost"),
        (long) verdicts.unjudgedWrites(WorkloadScope.ALL),
        count.applyAsLong(CheckSuite.OUT_OF_REACH),
        LossCause.counted(count),
        verdicts.mayMissLosses());
  }

  /**
   * @param isFinal whether the run reached its end; until then, a write can still be lost
   * @param isBeyondRetention whether dropped history may hide a loss
   */
  static Criterion dataLoss(DataLoss loss, boolean isFinal, boolean isBeyondRetention) {
    Judgement judgement = judgementOf(loss.lost() == 0);
    String detail = describe(loss);
    if (!isFinal && loss.lost() == 0) {
      judgement = Judgement.NOT_APPLICABLE;
      detail = "the run was stopped early; data loss is checked only at the end";
    } else if (!isFinal) {
      detail += ", by the time the run was stopped";
    } else if (loss.acknowledged() == 0) {
      judgement = Judgement.NOT_APPLICABLE;
      detail = "no acknowledged writes";
    } else if (loss.lost() == 0
        && (isBeyondRetention || loss.outOfReach() > 0 || isTooMuchUnjudged(loss))) {
      judgement = Judgement.NOT_APPLICABLE;
    }
    return new Criterion(
        DataLoss.CRITERION, "no permanent data loss", judgement, detail, loss.figures());
  }

  private static String describe(DataLoss loss) {
    boolean isAtLeast = loss.isLowerBound() && loss.lost() > 0;
    return format(
            "%s%,d of %,d acknowledged writes lost (%s)",
            isAtLeast ? "at least " : "", loss.lost(), loss.acknowledged(), percent(loss.share()))
        + (loss.isLowerBound() && !isAtLeast ? ", unless overwritten" : "")
        + loss.caveats().stream().map(each -> ", " + each).collect(Collectors.joining());
  }

  /** A lower bound speaks only of the writes that could be checked. */
  private static boolean isTooMuchUnjudged(DataLoss loss) {
    return loss.isLowerBound() ? loss.unjudged() == loss.acknowledged() : loss.unjudged() > 0;
  }

  /**
   * @param discarded the acknowledged writes that were dropped in favor of earlier ones, which
   *     resolves no conflict
   */
  static Criterion conflicts(long conflicts, double merged, long discarded) {
    double resolved =
        conflicts == 0 ? merged : Math.max(0, merged - (double) discarded / conflicts);
    Map<String, Number> figures = new LinkedHashMap<>();
    figures.put("conflicts", conflicts);
    figures.put("resolved", resolved);
    String detail =
        conflicts == 0
            ? "no conflicts"
            : format(
                "%s of %s (target: at least 99 %%)",
                percent(resolved), Sentences.count(conflicts, "conflict"));
    if (conflicts > 0 && discarded > 0) {
      detail += format("; %,d ended in a lost write", Math.min(conflicts, discarded));
    }
    return new Criterion(
        "conflicts-resolved",
        "conflicts auto-resolved",
        conflicts == 0 ? Judgement.NOT_APPLICABLE : judgementOf(resolved >= CONFLICTS_RESOLVED),
        detail,
        figures);
  }

  /** Degraded service passes; one second in which a target serves no request fails. */
  static Criterion degradation(double activeSeconds, double degraded, double failed) {
    Map<String, Number> figures = new LinkedHashMap<>();
    figures.put("asked-seconds", activeSeconds);
    figures.put("degraded-seconds", degraded);
    figures.put("failed-seconds", failed);
    return new Criterion(
        "degradation-not-failure",
        "degradation, not failure",
        activeSeconds == 0 ? Judgement.NOT_APPLICABLE : judgementOf(failed == 0),
        activeSeconds == 0
            ? "no requests"
            : format(
                "degraded for %,.0f s of %,.0f s, failed for %,.0f s",
                degraded, activeSeconds, failed),
        figures);
  }

  /**
   * A loss of writes withdraws a recovery, but does not show when the real one came.
   *
   * @param losingSeconds for how long a cluster that looked healthy is known to have lost writes
   */
  static Criterion recovery(Recovery recovery, OptionalDouble losingSeconds) {
    Criterion apparent = recovery(recovery);
    if (losingSeconds.isEmpty()) {
      return apparent;
    }
    double seconds = losingSeconds.getAsDouble();
    boolean mayStillBeMet = seconds < RECOVERY_SECONDS && apparent.judgement() != Judgement.NOT_MET;
    return recoveryCriterion(
        mayStillBeMet ? Judgement.NOT_APPLICABLE : Judgement.NOT_MET,
        format("not recovered %.1f s after a fault: writes were still being lost", seconds),
        Map.of("bound-seconds", RECOVERY_SECONDS));
  }

  static Criterion recovery(Recovery recovery) {
    Map<String, Number> figures = new LinkedHashMap<>();
    boolean recovered = recovery.hadFault() && Double.isFinite(recovery.seconds());
    if (recovered) {
      figures.put("recovery-seconds", recovery.seconds());
    }
    figures.put("bound-seconds", RECOVERY_SECONDS);
    Judgement judgement = Judgement.NOT_APPLICABLE;
    String detail;
    if (!recovery.hadFault()) {
      detail = "no faults";
    } else if (recovered) {
      judgement = judgementOf(recovery.seconds() < RECOVERY_SECONDS && !recovery.neededOperator());
      detail =
          format("recovered within %.1f s of every fault", recovery.seconds())
              + (recovery.isFaultActive() ? ", with a fault still active" : "")
              + (recovery.neededOperator() ? ", but only after an operator action" : "");
    } else if (recovery.isFaultActive()) {
      detail = "not recovered; a fault was still active at the end of the run";
    } else {
      boolean tooEarly = recovery.unhealthySeconds() < RECOVERY_SECONDS;
      judgement = tooEarly ? Judgement.NOT_APPLICABLE : Judgement.NOT_MET;
      detail =
          format("not recovered %.1f s after a fault", recovery.unhealthySeconds())
              + (tooEarly ? "; the run ended too early to evaluate" : "");
    }
    return recoveryCriterion(judgement, detail, figures);
  }

  private static Criterion recoveryCriterion(
      Judgement judgement, String detail, Map<String, Number> figures) {
    return new Criterion(
        "automatic-recovery", "automatic recovery in 5 min", judgement, detail, figures);
  }

  static Criterion audit(AuditTrail.Findings findings) {
    long gaps = findings.missing() + findings.spurious();
    Map<String, Number> figures = new LinkedHashMap<>();
    figures.put("faults", findings.started());
    figures.put("ended", findings.ended());
    figures.put("refused", findings.refused());
    figures.put("missing", findings.missing());
    figures.put("invented", findings.spurious());
    long all = findings.started() + findings.ended() + findings.refused() + gaps;
    return new Criterion(
        "audit-trail",
        "audit trail preserved",
        all == 0 ? Judgement.NOT_APPLICABLE : judgementOf(gaps == 0),
        all == 0
            ? "no faults or operator actions"
            : format(
                "%,d started, %,d ended, %,d refused; %,d missing from the trace, %,d spurious",
                findings.started(),
                findings.ended(),
                findings.refused(),
                findings.missing(),
                findings.spurious()),
        figures);
  }

  private static Judgement judgementOf(boolean met) {
    return met ? Judgement.MET : Judgement.NOT_MET;
  }

  private static String percent(double fraction) {
    String text = format("%.4f", fraction * 100);
    return text.replaceAll("\\.?0+$", "") + " %";
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
