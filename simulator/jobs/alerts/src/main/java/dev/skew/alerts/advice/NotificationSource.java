package dev.skew.alerts.advice;

import dev.skew.alerts.trial.FiringPeriod;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.Score.AlarmSource;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.alerts.trial.TrialOutcome.SentNotification;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Scores the notifications that match a filter. Alerts that are sent together count once. */
record NotificationSource(List<RuleRuns> rules, Predicate<SentNotification> filter)
    implements AlarmSource {

  @Override
  public List<FiringPeriod> in(TrialOutcome outcome) {
    return alarms(outcome, filter);
  }

  /** A notification is about a fault if one of its alerts is and the fault is still visible. */
  @Override
  public List<FiringPeriod> causedIn(TrialOutcome outcome, @Nullable TrialOutcome idle) {
    Predicate<SentNotification> isDetectable =
        page ->
            rules.get(page.rule()).credit() == RuleRuns.Credit.FULL
                && outcome.isDetectableAt(page.firedMillis())
                && outcome.isDetectableAt(page.atMillis());
    return alarms(
        outcome, filter.and(isDetectable).and(page -> idle == null || !firesIn(idle, page)));
  }

  private boolean firesIn(TrialOutcome idle, SentNotification page) {
    return rules.get(page.rule()).in(idle).alarms().stream()
        .anyMatch(each -> each.isFiringAt(page.firedMillis()));
  }

  private boolean isStartup(TrialOutcome outcome, SentNotification page) {
    return outcome.trial().isPresent()
        && rules.get(page.rule()).alarms(outcome).stream()
            .noneMatch(each -> each.isFiringAt(page.firedMillis()));
  }

  private List<FiringPeriod> alarms(TrialOutcome outcome, Predicate<SentNotification> counts) {
    return FiringPeriod.merged(
        outcome.results().get(rules.get(0).setIndex()).pages().stream()
            .filter(counts)
            .filter(page -> !isStartup(outcome, page))
            .map(
                page -> new FiringPeriod(page.atMillis(), page.atMillis() + 1, page.activeMillis()))
            .toList());
  }
}
