package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.Optional;

/**
 * The stricter rules of course drills: the clock starts at the page, gold needs the specific cause,
 * and every unneeded change is harm.
 */
class CourseScoring extends MistakeScoring {

  private final boolean acceptsCloseClaims;
  private final boolean isExam;
  private final boolean hintsAtRepair;
  private Callouts callouts = new Callouts();

  CourseScoring(RunRequest request) {
    super(request);
    this.isExam = ScoringPolicy.isExam(request.scenario());
    this.hintsAtRepair = ModelFeature.REPAIR_SCORING.isIn(request.scenario().model());
    this.acceptsCloseClaims = ModelFeature.CLOSE_CLAIMS.isIn(request.scenario().model());
  }

  @Override
  AnswerKey answerKey(DrillIncident incident) {
    AnswerKey key = AnswerKey.specific(incident, incidents().locations());
    if (hintsAtRepair) {
      key = key.withBadSettingLast();
    }
    return acceptsCloseClaims ? key.withCloseClaims(incident) : key;
  }

  @Override
  ResponseClock clock(DrillIncident incident) {
    return callouts.clock(incident, incidents().all(), recovery());
  }

  @Override
  Grade detection(Scorer scorer, HiddenFault fault, ResponseClock clock) {
    return scorer.diagnosis(fault, clock, isExam ? Medal::forDetection : Medal::forDiagnosis);
  }

  @Override
  ChangeRule changeRule(Cluster cluster, ActionRelevance relevance) {
    NeededChanges needed = new NeededChanges(cluster, incidents(), relevance);
    return new ChangeRule(needed::isNeeded, needed::mayWithdraw, 0, /* exemptsTickets= */ true);
  }

  @Override
  Optional<DrillOutcome.Paging> paging() {
    if (incidents().all().isEmpty()) {
      return Optional.empty();
    }
    long startNanos = incidents().all().get(0).startNanos();
    return Optional.of(
        callout()
            .map(
                each ->
                    new DrillOutcome.Paging(
                        each.isPage() ? each.alertName() : "",
                        Scorer.seconds(each.atNanos() - startNanos)))
            .orElse(new DrillOutcome.Paging("", Double.POSITIVE_INFINITY)));
  }

  @Override
  public Optional<Callout> callout() {
    if (incidents().all().isEmpty()) {
      return Optional.empty();
    }
    DrillIncident first = incidents().all().get(0);
    Callout callout = callouts.of(first);
    boolean isDue = callout.atNanos() <= nowNanos();
    return isDue && (callout.isPage() || recovery().resolvedNanos(first) > callout.atNanos())
        ? Optional.of(callout)
        : Optional.empty();
  }

  @Override
  public void follow(Monitoring monitoring, AlertingConfig alerting) {
    callouts = new Callouts(monitoring, alerting, this::nowNanos);
  }

  @Override
  public void reusePagesOf(Scoring variant) {
    if (variant instanceof CourseScoring other) {
      callouts = other.callouts;
    }
  }

  private long nowNanos() {
    return recovery().nextNanos() - SimTime.SECOND;
  }
}
