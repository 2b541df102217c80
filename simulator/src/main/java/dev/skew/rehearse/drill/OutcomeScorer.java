package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.Unattended.Fate;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Scores resolution, data loss and harm from the state of the cluster. */
final class OutcomeScorer {

  /** A smaller gain over the unattended run can be chance. */
  private static final long NOTABLE_NANOS = 15 * SimTime.SECOND;

  private final List<Incident> incidents;
  private final Recovery recovery;
  private final Report report;
  private final List<Fate> unattended;
  private final Optional<String> violation;

  OutcomeScorer(DrillWatch watch, Recovery recovery, Report report) {
    this.incidents = watch.incidents().all();
    this.recovery = recovery;
    this.report = report;
    this.unattended = watch.unattended();
    this.violation =
        report.violations().stream()
            .filter(each -> !each.lastEvents().isEmpty())
            .findFirst()
            .map(each -> "the run stopped at a violation of the invariant " + each.invariant());
  }

  /** The mark of the fault with this index. */
  Mark resolution(int index) {
    Incident incident = incidents.get(index);
    long resolvedNanos = resolvedNanos(incident);
    double seconds = since(incident, resolvedNanos);
    boolean isLeftBroken =
        resolvedNanos == Recovery.NEVER && exercise() == Outcome.Exercise.DETECTION;
    if (fate(index).healsAlone() && !isLeftBroken) {
      return new Mark(Medal.NONE, seconds, "this fault heals without intervention");
    }
    if (resolvedNanos == Recovery.NEVER) {
      return new Mark(
          Medal.FAIL,
          seconds,
          "unresolved %s after the fault started: %s"
              .formatted(
                  Scorer.words(since(incident, report.virtualNanos())),
                  String.join("; ", remaining())));
    }
    if (fate(index).resolvedNanos() - NOTABLE_NANOS <= resolvedNanos) {
      return new Mark(
          Medal.FAIL,
          seconds,
          "recovered by itself after %s; no action shortened that"
              .formatted(Scorer.words(seconds)));
    }
    return new Mark(
        Medal.forResolution(seconds),
        seconds,
        "resolved %s after the fault started".formatted(Scorer.words(seconds)));
  }

  Outcome outcome() {
    return new Outcome(
        exercise(),
        longest(recovery::mitigatedNanos),
        longest(this::resolvedNanos),
        remaining(),
        recovery.harm().harm(recovery.harm().hasActed() ? avoidableLoss() : 0));
  }

  /** Writes that only failed or replaced servers had do not count. */
  Optional<Mark> dataLoss() {
    long lost = lostWrites();
    long acknowledged = figure("acknowledged");
    if (lost == 0 && criterion().judgement() == Criterion.Judgement.NOT_APPLICABLE) {
      return Optional.empty();
    }
    long avoidable = avoidableLoss();
    double share = (double) avoidable / Math.max(1, acknowledged);
    String evidence =
        lost == figure("lost")
            ? criterion().detail()
            : "%d of %s lost".formatted(lost, Sentences.count(acknowledged, "acknowledged write"));
    if (avoidable < lost) {
      evidence +=
          "; %d existed only on failed or replaced servers and do not count"
              .formatted(lost - avoidable);
    }
    return Optional.of(new Mark(Medal.forDataLoss(share), share, evidence));
  }

  private Outcome.Exercise exercise() {
    if (incidents.isEmpty()) {
      return Outcome.Exercise.QUIET;
    }
    return unattended.size() == incidents.size() && unattended.stream().allMatch(Fate::healsAlone)
        ? Outcome.Exercise.DETECTION
        : Outcome.Exercise.RECOVERY;
  }

  /** An action can keep a fault from being refused, so the unattended run may have fewer. */
  private Fate fate(int index) {
    return index < unattended.size() ? unattended.get(index) : Fate.LASTS;
  }

  private long resolvedNanos(Incident incident) {
    return violation.isPresent() ? Recovery.NEVER : recovery.resolvedNanos(incident);
  }

  private List<String> remaining() {
    List<String> all = new ArrayList<>(violation.stream().toList());
    all.addAll(recovery.remaining());
    if (all.isEmpty() && !Double.isFinite(longest(this::resolvedNanos))) {
      all.add("the cluster had been healthy for less than 30 s");
    }
    return all;
  }

  private double longest(ToLongFunction<Incident> instant) {
    return incidents.stream()
        .mapToDouble(each -> since(each, instant.applyAsLong(each)))
        .max()
        .orElse(0);
  }

  private static double since(Incident incident, long nanos) {
    return nanos == Recovery.NEVER
        ? Double.POSITIVE_INFINITY
        : Scorer.seconds(nanos - incident.beganNanos());
  }

  private long lostWrites() {
    return Math.max(figure("lost"), recovery.inspector().sum(RecoveryCheck::lostWrites));
  }

  private long avoidableLoss() {
    return Math.max(0, lostWrites() - recovery.unrecoverableWrites());
  }

  private long figure(String name) {
    return Objects.requireNonNull(criterion().figures().get(name)).longValue();
  }

  private Criterion criterion() {
    return report.criteria().stream()
        .filter(each -> each.name().equals("no-data-loss"))
        .findFirst()
        .orElseThrow();
  }
}
