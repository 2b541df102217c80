package dev.skew.rehearse.tune;

import dev.skew.rehearse.tune.Outcome.Woken;
import dev.skew.rehearse.tune.Score.Voice;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Scores the notifications that match a filter. Alerts that are sent together count once. */
record NotificationVoice(List<RuleRuns> rules, Predicate<Woken> filter) implements Voice {

  @Override
  public List<Alarm> in(Outcome outcome) {
    return alarms(outcome, filter);
  }

  /** A notification is about a fault if one of its alerts is and the fault is still visible. */
  @Override
  public List<Alarm> causedIn(Outcome outcome, @Nullable Outcome idle) {
    return alarms(
        outcome,
        filter
            .and(page -> outcome.isSeenAt(page.firedMillis()) && outcome.isSeenAt(page.atMillis()))
            .and(page -> idle == null || !firesIn(idle, page)));
  }

  private boolean firesIn(Outcome idle, Woken page) {
    return rules.get(page.rule()).in(idle).alarms().stream()
        .anyMatch(each -> each.isOnAt(page.firedMillis()));
  }

  private boolean isStartup(Outcome outcome, Woken page) {
    return outcome.trial().isPresent()
        && rules.get(page.rule()).alarms(outcome).stream()
            .noneMatch(each -> each.isOnAt(page.firedMillis()));
  }

  private List<Alarm> alarms(Outcome outcome, Predicate<Woken> counts) {
    return Alarm.merged(
        outcome.heard().get(Study.TUNED).pages().stream()
            .filter(counts)
            .filter(page -> !isStartup(outcome, page))
            .map(page -> new Alarm(page.atMillis(), page.atMillis() + 1, page.activeMillis()))
            .toList());
  }
}
