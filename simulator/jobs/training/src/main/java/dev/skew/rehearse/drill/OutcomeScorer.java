package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.UnattendedRun.FaultOutcome;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Scores resolution, data loss and harm from the state of the cluster. */
final class OutcomeScorer {

  /** A smaller gain over the unattended run can be random variation. */
  private static final long MIN_GAIN_NANOS = 15 * SimTime.SECOND;

  private final List<DrillIncident> incidents;
  private final RecoveryTracker recovery;
  private final Report report;
  private final List<FaultOutcome> unattended;
  private final Optional<String> violation;
  private final List<ResponseClock> clocks;
  private final Optional<DrillOutcome.Paging> paging;

  OutcomeScorer(OutcomeScoring scoring, Report report) {
    this.incidents = scoring.incidents().all();
    this.recovery = scoring.recovery();
    this.report = report;
    this.unattended = scoring.unattended();
    this.clocks = incidents.stream().map(scoring::clock).toList();
    this.paging = scoring.paging();
    this.violation =
        report.violations().stream()
            .filter(each -> !each.lastEvents().isEmpty())
            .findFirst()
            .map(each -> "the run stopped at a violation of the invariant " + each.invariant());
  }

  ResponseClock clock(int index) {
    return clocks.get(index);
  }

  /** The grade for the fault with this index. */
  Grade resolution(int index) {
    DrillIncident incident = incidents.get(index);
    long resolvedNanos = resolvedNanos(incident);
    ResponseClock clock = clocks.get(index);
    double seconds = clock.elapsedSeconds(resolvedNanos);
    boolean isLeftBroken =
        resolvedNanos == RecoveryTracker.NEVER && exercise() == DrillOutcome.Exercise.DETECTION;
    if (baseline(index).isSelfHealing() && !isLeftBroken) {
      return new Grade(Medal.NONE, seconds, "this fault heals without intervention");
    }
    if (resolvedNanos == RecoveryTracker.NEVER) {
      return new Grade(
          Medal.FAIL,
          seconds,
          "unresolved %s: %s"
              .formatted(clock.describe(report.virtualNanos()), String.join("; ", remaining())));
    }
    if (baseline(index).resolvedNanos() - MIN_GAIN_NANOS <= resolvedNanos) {
      return new Grade(
          Medal.FAIL,
          seconds,
          "recovered by itself after %s; no action shortened that"
              .formatted(
                  Scorer.formatSeconds(Scorer.seconds(resolvedNanos - incident.startNanos()))));
    }
    double scored = clock.scoredSeconds(resolvedNanos);
    return new Grade(
        Medal.forResolution(scored), scored, "resolved " + clock.describe(resolvedNanos));
  }

  DrillOutcome outcome() {
    return new DrillOutcome(
        exercise(),
        maxSeconds(this::mitigatedNanos),
        maxSeconds(this::resolvedNanos),
        remaining(),
        harm(),
        paging);
  }

  /** Writes that the responders lost limit their medal for harm to that for data loss. */
  private Harm harm() {
    Harm harm = recovery.harm().harm(recovery.harm().hasActed() ? avoidableLoss() : 0);
    return harm.lostWrites() > 0 && ModelFeature.REPAIR_SCORING.isIn(report.model())
        ? harm.atBest(dataLoss().orElseThrow().medal())
        : harm;
  }

  /** Writes that only failed or replaced servers had do not count. */
  Optional<Grade> dataLoss() {
    long lost = lostWrites();
    long acknowledged = criterionValue("acknowledged");
    if (lost == 0 && criterion().judgement() == Criterion.Judgement.NOT_APPLICABLE) {
      return Optional.empty();
    }
    long avoidable = avoidableLoss();
    double fraction = (double) avoidable / Math.max(1, acknowledged);
    String evidence =
        lost == criterionValue("lost")
            ? criterion().detail()
            : "%d of %s lost".formatted(lost, Sentences.count(acknowledged, "acknowledged write"));
    if (avoidable < lost) {
      evidence +=
          "; %d existed only on failed or replaced servers and do not count"
              .formatted(lost - avoidable);
    }
    return Optional.of(new Grade(Medal.forDataLoss(fraction), fraction, evidence));
  }

  private DrillOutcome.Exercise exercise() {
    if (incidents.isEmpty()) {
      return DrillOutcome.Exercise.QUIET;
    }
    return unattended.size() == incidents.size()
            && unattended.stream().allMatch(FaultOutcome::isSelfHealing)
        ? DrillOutcome.Exercise.DETECTION
        : DrillOutcome.Exercise.RECOVERY;
  }

  /** An action can decide whether a fault starts, so the two runs may have different faults. */
  private FaultOutcome baseline(int index) {
    String line = incidents.get(index).line();
    return unattended.stream()
        .filter(each -> each.line().equals(line))
        .skip(incidents.stream().limit(index).filter(each -> each.line().equals(line)).count())
        .findFirst()
        .orElse(FaultOutcome.PERSISTENT);
  }

  /** A lull of a fault that would have returned counts only from the first action. */
  private long mitigatedNanos(DrillIncident incident) {
    long servedNanos = recovery.mitigatedNanos(incident);
    boolean isLull =
        ModelFeature.DEBRIEF_ATTRIBUTION.isIn(report.model())
            && recovery.harm().hasActed()
            && servedNanos > incident.startNanos()
            && baseline(incidents.indexOf(incident)).mitigatedNanos()
                > recovery.harm().firstActionNanos();
    return isLull
        ? Math.max(
            servedNanos, Math.min(recovery.harm().firstActionNanos(), resolvedNanos(incident)))
        : servedNanos;
  }

  private long resolvedNanos(DrillIncident incident) {
    return violation.isPresent() ? RecoveryTracker.NEVER : recovery.resolvedNanos(incident);
  }

  private List<String> remaining() {
    List<String> all = new ArrayList<>(violation.stream().toList());
    all.addAll(recovery.remaining());
    if (all.isEmpty() && !Double.isFinite(maxSeconds(this::resolvedNanos))) {
      all.add("the cluster had been healthy for less than 30 s");
    }
    return all;
  }

  private double maxSeconds(ToLongFunction<DrillIncident> timeNanos) {
    return IntStream.range(0, incidents.size())
        .mapToDouble(i -> clocks.get(i).elapsedSeconds(timeNanos.applyAsLong(incidents.get(i))))
        .max()
        .orElse(0);
  }

  private long lostWrites() {
    return Math.max(criterionValue("lost"), recovery.inspector().sum(RecoveryCheck::lostWrites));
  }

  private long avoidableLoss() {
    return Math.max(0, lostWrites() - recovery.unrecoverableWrites());
  }

  private long criterionValue(String name) {
    return Objects.requireNonNull(criterion().figures().get(name)).longValue();
  }

  private Criterion criterion() {
    return report.criteria().stream()
        .filter(each -> each.name().equals("no-data-loss"))
        .findFirst()
        .orElseThrow();
  }
}
