package dev.skew.alerts.tuning;

import dev.skew.judge.score.FalsePage;
import dev.skew.judge.verdict.Credit;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score.AlarmSource;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialOutcome.SentNotification;
import dev.skew.observe.alert.Firing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Presents the notifications that match a filter as alarms, so that they can be scored like the
 * firings of a rule. Alerts that are sent together count once.
 *
 * <p>An outcome is either recorded history or a simulated run. A simulated run with a fault has an
 * <em>idle</em> twin with the same seed and no fault, which shows what would have fired anyway.
 *
 * @param rules all rules of one rule set, in the order to which {@link SentNotification#rule}
 *     refers
 */
record NotificationSource(List<RuleRuns> rules, Predicate<SentNotification> filter)
    implements AlarmSource {

  @Override
  public List<Firing> in(TrialOutcome outcome) {
    return alarms(outcome, filter);
  }

  /** History can lack the series of a rule for a part of its duration. A simulated run cannot. */
  @Override
  public long observedMillis(TrialOutcome outcome) {
    if (isSimulated(outcome)) {
      return outcome.durationMillis();
    }
    LongStream exposures =
        distinct(outcome, filter).mapToLong(sent -> ruleOf(sent).in(outcome).observedMillis());
    return FalsePage.jointExposureMillis(exposures).orElse(outcome.durationMillis());
  }

  /** A notification is about a fault if one of its alerts is and the fault is still visible. */
  @Override
  public List<Firing> causedIn(TrialOutcome outcome, @Nullable TrialOutcome idle) {
    Predicate<SentNotification> isDetectable =
        sent ->
            ruleOf(sent).credit() == Credit.FULL
                && outcome.isDetectableAt(sent.firedMillis())
                && outcome.isDetectableAt(sent.atMillis());
    Predicate<SentNotification> firesAnyway =
        sent -> idle != null && includesAlert(ruleOf(sent).in(idle).alarms(), sent);
    return alarms(outcome, filter.and(isDetectable).and(firesAnyway.negate()));
  }

  private List<Firing> alarms(TrialOutcome outcome, Predicate<SentNotification> counts) {
    return distinct(outcome, counts)
        .map(sent -> Firing.of(sent.atMillis(), sent.atMillis() + 1, sent.activeMillis()))
        .toList();
  }

  /**
   * The first alert that counts in each notification. A repeat adds to the noise without a fault,
   * but is neither a further detection of a fault nor a flap.
   */
  private Stream<SentNotification> distinct(
      TrialOutcome outcome, Predicate<SentNotification> counts) {
    boolean countsRepeats = outcome.fault().isEmpty();
    int ruleSet = rules.get(0).setIndex();
    Map<Integer, SentNotification> bySerial = new LinkedHashMap<>();
    outcome.results().get(ruleSet).pages().stream()
        .filter(counts)
        .filter(sent -> countsRepeats || !sent.isRepeat())
        .filter(sent -> !isCausedByStartup(outcome, sent))
        .forEach(sent -> bySerial.putIfAbsent(sent.serial(), sent));
    return bySerial.values().stream();
  }

  /** {@link RuleRuns#alarms} leaves out the alarms that the start of a simulated cluster causes. */
  private boolean isCausedByStartup(TrialOutcome outcome, SentNotification sent) {
    return isSimulated(outcome) && !includesAlert(ruleOf(sent).alarms(outcome), sent);
  }

  private RuleRuns ruleOf(SentNotification sent) {
    return rules.get(sent.rule());
  }

  private static boolean includesAlert(List<Firing> alarms, SentNotification sent) {
    return alarms.stream().anyMatch(alarm -> alarm.isFiringAt(sent.firedMillis()));
  }

  private static boolean isSimulated(TrialOutcome outcome) {
    return outcome.trial().isPresent();
  }
}
