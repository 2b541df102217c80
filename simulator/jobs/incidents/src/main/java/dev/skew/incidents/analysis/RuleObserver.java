package dev.skew.incidents.analysis;

import dev.skew.incidents.analysis.RuleOutcome.State;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Observation;
import dev.skew.map.replay.ReplayedFaults;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.tune.rule.RuleInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Observes what each of the team's rules did in a replay. A rule is silent or pending only if the
 * replay has tested it and resembles the incident; in any doubt it is untested.
 *
 * @param run has the team's rules
 * @param check how that run compares with the record
 */
record RuleObserver(RecordedAlerts record, MonitoredRun run, ReplayedFaults faults, Check check) {

  /**
   * Records give whole minutes, so a symptom can be pending this long before the recorded impact.
   */
  private static final long RECORD_PRECISION_MILLIS = 60_000;

  /** One outcome for each rule that ran or was skipped, in the order of a report. */
  List<RuleOutcome> outcomes(List<SkippedRule> skipped) {
    List<AlertDelivery> pages = run.audit().pages();
    return Stream.concat(
            run.audit().alerts().stream().map(rule -> outcome(rule, pages)),
            skipped.stream().map(rule -> RuleOutcome.untested(rule.name(), rule.reason())))
        .sorted(RuleOutcome.ORDER)
        .toList();
  }

  /** Whether the record says that an alert fired, and the replay does not fire it. */
  boolean isMissed(String alert) {
    return record.delayOf(alert).isPresent()
        && run.audit().deliveries().stream()
            .noneMatch(each -> each.episode().alertName().equals(alert));
  }

  /** The state of a rule is a view of its decisive observation. */
  private RuleOutcome outcome(Rule.Alerting rule, List<AlertDelivery> pages) {
    List<AlertEpisode> episodes =
        run.monitoring().episodes().stream()
            .filter(each -> run.audit().rulesOf(each).anyMatch(rule::equals))
            .toList();
    List<AlertEpisode> caused =
        episodes.stream()
            .filter(each -> each.activeAtMillis() >= faultMillis() && !run.audit().isSpurious(each))
            .toList();
    Observation seen = Judge.decisive(observations(rule, episodes, caused));
    return switch (seen.behavior()) {
      case FIRES_FOR_FAULT ->
          fired(
              rule,
              delay(firstFiring(caused).orElseThrow()),
              pages.stream().filter(each -> caused.contains(each.episode())).toList());
      case FIRES_ON_ASSUMPTION ->
          new RuleOutcome(rule.name(), State.UNRELATED, null, seen.sentence());
      case FAULT_FALLS_SHORT ->
          caused.isEmpty()
              ? new RuleOutcome(rule.name(), State.SILENT, null, "")
              : pending(rule, caused);
      default -> RuleOutcome.untested(rule.name(), seen.sentence());
    };
  }

  /** Takes all alerts of a rule, and those of them that the incident caused. */
  private List<Observation> observations(
      Rule.Alerting rule, List<AlertEpisode> episodes, List<AlertEpisode> caused) {
    boolean hasFired = firstFiring(caused).isPresent();
    boolean lacksLeadUp = lacksLeadUp(rule, episodes);
    if (hasFired && !lacksLeadUp) {
      return List.of(Behavior.FIRES_FOR_FAULT.seen("the incident fires it"));
    }
    Optional<String> notEvaluated = run.audit().untested(rule);
    if (notEvaluated.isPresent()) {
      return List.of(Behavior.LACKS_DATA.seen(notEvaluated.get()));
    }
    List<Observation> seen = new ArrayList<>();
    if (!hasFired && firstFiring(episodes).isPresent()) {
      seen.add(
          Behavior.FIRES_ON_ASSUMPTION.seen(
              "active before the first fault, or only because series are missing"));
    }
    if (lacksLeadUp) {
      seen.add(
          Behavior.NEEDS_MORE_TIME.seen(
              "it needs a longer lead-up to the impact than the replay has"));
    }
    if (caused.isEmpty()) {
      faults
          .whyUntested(rule, run.faultNanos(), run.report().virtualNanos())
          .map(Behavior.LACKS_DATA::seen)
          .ifPresent(seen::add);
    }
    doubt(rule).map(Behavior.SILENT_ON_ASSUMPTION::seen).ifPresent(seen::add);
    seen.add(Behavior.FAULT_FALLS_SHORT.seen("the incident does not fire it in time"));
    return seen;
  }

  private RuleOutcome fired(Rule.Alerting rule, double firingDelay, List<AlertDelivery> pages) {
    OptionalLong pagedMillis =
        pages.stream().flatMapToLong(each -> each.notifiedMillis().stream()).min();
    if (pagedMillis.isEmpty()) {
      return new RuleOutcome(rule.name(), State.FIRED, firingDelay, whyNoPage(pages));
    }
    double delay = delay(pagedMillis.getAsLong());
    String early =
        record
            .timeBeforeImpact(delay)
            .map(time -> "; paged " + time + " before the impact")
            .orElse("");
    return new RuleOutcome(
        rule.name(), State.PAGED, delay, "fired after " + Units.wholeSeconds(firingDelay) + early);
  }

  private static String whyNoPage(List<AlertDelivery> pages) {
    if (pages.isEmpty()) {
      return "its severity or route does not page";
    }
    String problem = pages.get(0).problem();
    return problem.isEmpty() ? "the run ended before its notification was due" : problem;
  }

  private RuleOutcome pending(Rule.Alerting rule, List<AlertEpisode> episodes) {
    String detail =
        episodes.stream().anyMatch(each -> each.endedAtMillis().isEmpty())
            ? "still pending at the end of the run"
            : "the condition cleared before its for duration";
    return new RuleOutcome(
        rule.name(), State.PENDING, delay(episodes.get(0).activeAtMillis()), detail);
  }

  /** Why the incident may have fired a rule that the replay exercised but did not fire. */
  private Optional<String> doubt(Rule.Alerting rule) {
    if (isMissed(rule.name())) {
      return Optional.of("the replay does not reproduce this alert");
    }
    boolean hasImpact = record.impactDelay().isPresent();
    if (hasImpact && record.isSeverityAssumed()) {
      return Optional.of("the severity of the impact is only assumed");
    }
    boolean isCompared = check.rows().stream().anyMatch(each -> each.agrees() != null);
    return check.fails() || (hasImpact && !isCompared)
        ? Optional.of("the replay does not match the record")
        : Optional.empty();
  }

  /**
   * Whether a rule watches the cause, but cannot fire by the impact because the replayed fault
   * starts too late. An example is {@code for: 6h} on a disk that the replay fills in two hours.
   */
  private boolean lacksLeadUp(Rule.Alerting rule, List<AlertEpisode> episodes) {
    if (record.impactDelay().isEmpty()) {
      return false;
    }
    double impactMillis = faultMillis() + 1e3 * record.impactDelay().get();
    RuleInputs needs = new RuleInputs.Resolver(run.monitoring().ruleGroups()).of(rule);
    long neededMillis = needs.forMillis() + needs.windowMillis() + needs.intervalMillis();
    if (faultMillis() + neededMillis <= impactMillis
        || firstFiring(episodes).orElse(Long.MAX_VALUE) < impactMillis) {
      return false;
    }
    boolean isActiveBeforeImpact =
        episodes.stream()
            .anyMatch(each -> each.activeAtMillis() < impactMillis - RECORD_PRECISION_MILLIS);
    return isActiveBeforeImpact || faults.watchesSlowCause(rule);
  }

  private static OptionalLong firstFiring(List<AlertEpisode> episodes) {
    return episodes.stream().flatMapToLong(each -> each.firedAtMillis().stream()).min();
  }

  private long faultMillis() {
    return run.monitoring().millisAt(run.faultNanos());
  }

  /** The seconds from the first fault to a timestamp of the monitoring system. */
  private double delay(long millis) {
    return (millis - faultMillis()) / 1e3;
  }
}
