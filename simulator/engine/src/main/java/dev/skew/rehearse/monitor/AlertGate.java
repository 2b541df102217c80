package dev.skew.rehearse.monitor;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.rehearse.scenario.Expectation.Condition;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunDates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prevents an expectation on alerting from passing vacuously in its time window. */
record AlertGate(
    AlertAudit audit,
    AlertingConfig config,
    RunDates dates,
    long fromNanos,
    long toNanos,
    boolean needsEvidence) {

  /**
   * Checks an expectation on the number of times that an alert fires.
   *
   * @param count the number in the window
   */
  Optional<Caveat> alert(Probe.OfAlert probe, double count) {
    return untested(probe, count)
        .map(Caveat::notTested)
        .or(() -> probe.condition().holds(0) ? Optional.empty() : delivery(probe.alert()))
        .or(() -> count == 0 ? partlyTested(probe.alert()) : Optional.empty());
  }

  private Optional<Caveat> partlyTested(String alert) {
    List<String> reasons = new ArrayList<>();
    if (audit.isStillPending(alert, toNanos)) {
      reasons.add("the alert was still pending when the run ended");
    }
    rulesOf(alert).forEach(rule -> reasons.addAll(audit.unmatched(rule)));
    return AlertAudit.summarize(reasons).map(reason -> Caveat.note("partly tested: " + reason));
  }

  private List<Rule.Alerting> rulesOf(String alert) {
    return config.alerts().stream().filter(rule -> rule.name().equals(alert)).toList();
  }

  private Optional<String> untested(Probe.OfAlert probe, double count) {
    List<Rule.Alerting> rules = rulesOf(probe.alert());
    List<SkippedRule> skipped =
        config.skipped().stream().filter(rule -> rule.name().equals(probe.alert())).toList();
    if (rules.isEmpty() && skipped.isEmpty()) {
      return Optional.of(
          "no rule defines this alert"
              + Suggestions.hint(probe.alert(), RulePack.alertNames(config.rules())));
    }
    // A rule that was not evaluated could only have added to the count.
    boolean isSettled = count > 0 && probe.condition().isSettledBy(count);
    List<String> reasons = new ArrayList<>();
    for (Rule.Alerting rule : rules) {
      audit
          .missingData(rule)
          .filter(reason -> count == 0 || audit.firesWithoutData(rule))
          .or(() -> audit.failure(rule, fromNanos, toNanos).filter(reason -> !isSettled))
          .ifPresent(reasons::add);
    }
    if (!isSettled) {
      skipped.forEach(rule -> reasons.add(rule.toString()));
    }
    return AlertAudit.summarize(reasons);
  }

  private Optional<Caveat> delivery(String alert) {
    List<AlertDelivery> fired =
        audit.deliveries().stream()
            .filter(each -> each.episode().alertName().equals(alert) && firedInWindow(each))
            .toList();
    List<AlertDelivery> pages = fired.stream().filter(audit::isMeantToPage).toList();
    // A delivered warning does not make up for a lost page of the same name.
    if (!pages.isEmpty() && pages.stream().allMatch(AlertDelivery::isBlocked)) {
      return problems(pages).map(Caveat::failure);
    }
    if (fired.stream().noneMatch(each -> each.problem().isEmpty())) {
      return problems(fired).map(Caveat::failure);
    }
    List<String> notes = new ArrayList<>();
    if (fired.stream().allMatch(each -> each.notifiedMillis().isEmpty())) {
      String reason = "the notification was not yet due when the run ended";
      if (needsEvidence && config.routing().isPresent()) {
        return Optional.of(Caveat.inconclusive(reason, "let the run go on, or shorten group_wait"));
      }
      notes.add(reason);
    }
    for (AlertDelivery each : fired) {
      notes.addAll(
          each.isBlocked()
              ? List.of("some instances reached no one: " + each.problem())
              : audit.timeLimits(each));
    }
    return AlertAudit.summarize(notes).map(Caveat::note);
  }

  /** Checks an expectation on the longest unpaged outage. */
  Optional<Caveat> paging(Condition condition) {
    boolean isUpperBound = condition.holds(0);
    return audit
        .pagingUntested()
        .map(Caveat::notTested)
        .or(() -> audit.pagingUnreachable().filter(reason -> isUpperBound).map(Caveat::failure))
        .or(() -> AlertAudit.summarize(audit.routingWarnings()).map(Caveat::note));
  }

  private boolean firedInWindow(AlertDelivery delivery) {
    long firedNanos = dates.nanosAt(delivery.episode().firedAtMillis().orElseThrow());
    return fromNanos <= firedNanos && firedNanos <= toNanos;
  }

  private static Optional<String> problems(List<AlertDelivery> deliveries) {
    return AlertAudit.summarize(deliveries.stream().map(AlertDelivery::message).toList());
  }
}
