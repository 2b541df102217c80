package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.meter.WorkloadScope;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.DataLoss;
import dev.skew.rehearse.simulation.UpdateLoss;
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

  private static final String RUN_LONGER = "increase the duration";
  private static final String ADD_FAULT = "add a fault";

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
        verdicts.mayMissLosses(),
        UpdateLoss.of(name -> (long) verdicts.measure(Invariant.NO_LOST_UPDATES.label(), name)));
  }

  /**
   * @param isFinal whether the run reached its end; until then, a write can still be lost
   * @param lacksRecords whether dropped history or missing final values may hide a loss
   */
  static Criterion dataLoss(DataLoss loss, boolean isFinal, boolean lacksRecords) {
    CheckResult result = isFinal ? finalLoss(loss, lacksRecords) : lossSoFar(loss);
    return Criterion.of(DataLoss.CRITERION, "no permanent data loss", result, loss.figures());
  }

  private static CheckResult lossSoFar(DataLoss loss) {
    return loss.lostOrOverwritten() == 0
        ? CheckResult.cutShort("the run was stopped early; data loss is checked only at the end")
        : CheckResult.fails(describe(loss) + ", by the time the run was stopped");
  }

  private static CheckResult finalLoss(DataLoss loss, boolean lacksRecords) {
    if (loss.acknowledged() == 0) {
      return CheckResult.inconclusive("no acknowledged writes", "add writes to a data store");
    }
    boolean mayHideLoss = lacksRecords || loss.outOfReach() > 0 || isTooMuchUnjudged(loss);
    if (loss.lostOrOverwritten() == 0 && loss.updates().unjudged() > 0 && !mayHideLoss) {
      return CheckResult.inconclusive(
          describe(loss), "expect the invariant no-lost-updates to learn what leaves updates open");
    }
    return loss.lostOrOverwritten() == 0 && mayHideLoss
        ? CheckResult.inconclusive(
            describe(loss),
            "expect the invariant acknowledged-writes to learn what leaves writes open")
        : CheckResult.of(loss.lostOrOverwritten() == 0, loss.acknowledged(), describe(loss));
  }

  private static String describe(DataLoss loss) {
    boolean isAtLeast = loss.isLowerBound() && loss.lost() > 0;
    return format(
            "%s%,d of %,d acknowledged writes lost (%s)",
            isAtLeast ? "at least " : "", loss.lost(), loss.acknowledged(), percent(loss.share()))
        + (loss.isLowerBound() && !isAtLeast ? ", unless overwritten" : "")
        + loss.caveats().stream().map(each -> ", " + each).collect(Collectors.joining())
        + describe(loss.updates());
  }

  private static String describe(UpdateLoss updates) {
    return (updates.overwritten() > 0
            ? "; " + Sentences.count(updates.overwritten(), "update") + " overwritten"
            : "")
        + (updates.unjudged() > 0
            ? "; " + Sentences.count(updates.unjudged(), "update") + " could not be checked"
            : "");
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
        format(
                "%s of %s (target: at least 99 %%)",
                percent(resolved), Sentences.count(conflicts, "conflict"))
            + (discarded > 0
                ? format("; %,d ended in a lost write", Math.min(conflicts, discarded))
                : "");
    CheckResult result =
        conflicts == 0
            ? CheckResult.inconclusive(
                "no conflicts", "write the same keys on both sides of a partition")
            : CheckResult.of(resolved >= CONFLICTS_RESOLVED, conflicts, detail);
    return Criterion.of("conflicts-resolved", "conflicts auto-resolved", result, figures);
  }

  /** Degraded service passes; one second in which a target serves no request fails. */
  static Criterion degradation(double activeSeconds, double degraded, double failed) {
    Map<String, Number> figures = new LinkedHashMap<>();
    figures.put("asked-seconds", activeSeconds);
    figures.put("degraded-seconds", degraded);
    figures.put("failed-seconds", failed);
    CheckResult result =
        activeSeconds == 0
            ? CheckResult.inconclusive("no requests", "add a workload")
            : CheckResult.of(
                failed == 0,
                (long) Math.ceil(activeSeconds),
                format(
                    "degraded for %,.0f s of %,.0f s, failed for %,.0f s",
                    degraded, activeSeconds, failed));
    return Criterion.of("degradation-not-failure", "degradation, not failure", result, figures);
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
    String detail =
        format("not recovered %.1f s after a fault: writes were still being lost", seconds);
    return recoveryCriterion(
        mayStillBeMet ? CheckResult.inconclusive(detail, RUN_LONGER) : CheckResult.fails(detail),
        Map.of("bound-seconds", RECOVERY_SECONDS));
  }

  static Criterion recovery(Recovery recovery) {
    Map<String, Number> figures = new LinkedHashMap<>();
    if (recovery.hadFault() && Double.isFinite(recovery.seconds())) {
      figures.put("recovery-seconds", recovery.seconds());
    }
    figures.put("bound-seconds", RECOVERY_SECONDS);
    return recoveryCriterion(resultOf(recovery), figures);
  }

  private static CheckResult resultOf(Recovery recovery) {
    if (!recovery.hadFault()) {
      return CheckResult.inconclusive("no faults", ADD_FAULT);
    }
    if (Double.isFinite(recovery.seconds())) {
      String detail =
          format("recovered within %.1f s of every fault", recovery.seconds())
              + (recovery.isFaultActive() ? ", with a fault still active" : "")
              + (recovery.neededOperator() ? ", but only after an operator action" : "");
      return CheckResult.of(
          recovery.seconds() < RECOVERY_SECONDS && !recovery.neededOperator(), 1, detail);
    }
    if (recovery.isFaultActive()) {
      return CheckResult.inconclusive(
          "not recovered; a fault was still active at the end of the run",
          "end the fault before the run ends");
    }
    String detail = format("not recovered %.1f s after a fault", recovery.unhealthySeconds());
    return recovery.unhealthySeconds() < RECOVERY_SECONDS
        ? CheckResult.inconclusive(detail + "; the run ended too early to evaluate", RUN_LONGER)
        : CheckResult.fails(detail);
  }

  private static Criterion recoveryCriterion(CheckResult result, Map<String, Number> figures) {
    return Criterion.of("automatic-recovery", "automatic recovery in 5 min", result, figures);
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
    CheckResult result =
        all == 0
            ? CheckResult.inconclusive("no faults or operator actions", ADD_FAULT)
            : CheckResult.of(
                gaps == 0,
                all,
                format(
                    "%,d started, %,d ended, %,d refused; %,d missing from the trace, %,d spurious",
                    findings.started(),
                    findings.ended(),
                    findings.refused(),
                    findings.missing(),
                    findings.spurious()));
    return Criterion.of("audit-trail", "audit trail preserved", result, figures);
  }

  private static String percent(double fraction) {
    String text = format("%.4f", fraction * 100);
    return text.replaceAll("\\.?0+$", "") + " %";
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
