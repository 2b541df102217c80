package dev.skew.serve.prometheus;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.monitor.AlertTiming;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.ScrapeGap;
import dev.skew.rehearse.monitor.ScrapedInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds while an alert fires, or after it has stopped firing. Silences and routing make no
 * difference.
 *
 * @param whileFiring whether it holds while at least one instance fires, or while none does any
 *     longer
 */
public record AlertCondition(Monitoring monitoring, String name, boolean whileFiring)
    implements MonitoredCondition {

  /**
   * @throws IllegalArgumentException if no rule defines the alert
   */
  public AlertCondition {
    var known = RulePack.alertNames(monitoring.ruleGroups());
    if (!known.contains(name)) {
      throw new IllegalArgumentException(
          "no rule defines the alert '" + name + "'" + Suggestions.hint(name, known));
    }
  }

  @Override
  public List<Expr> expressions() {
    return rules().stream().map(each -> each.rule().expression()).toList();
  }

  @Override
  public boolean isTrue(long nowNanos) {
    boolean isFiring = hasInstance(AlertState.FIRING);
    return whileFiring
        ? isFiring
        : !isFiring
            && hasFired()
            && !isOfEarlierFault()
            && !mayFireAgain(nowNanos)
            && !isHidden(nowNanos);
  }

  @Override
  public List<AlertCondition> alerts() {
    return List.of(this);
  }

  /** Present if it did not react to the faults, as with an inverted comparison. */
  Optional<String> whyUnrelatedToFaults() {
    return new AlertTiming(monitoring).standingAlerts().contains(name)
        ? Optional.of(name + " was already active before the first fault")
        : Optional.empty();
  }

  /** The alert may be yet to fire for the latest fault. */
  private boolean isOfEarlierFault() {
    return new AlertTiming(monitoring).endedBeforeLastFault(name);
  }

  /** An alert that ended with Prometheus is not resolved until new samples leave it inactive. */
  private boolean mayFireAgain(long nowNanos) {
    long endedMillis =
        firings()
            .mapToLong(each -> each.endedAtMillis().orElse(Long.MAX_VALUE))
            .max()
            .orElseThrow();
    Downtime downtime = monitoring.downtime();
    if (!downtime.isDownWithin(Downtime.Server.PROMETHEUS, endedMillis - 1, endedMillis)) {
      return false;
    }
    long warmUpMillis = new AlertTiming(monitoring).reactionMillis(name);
    long nowMillis = monitoring.millisAt(nowNanos);
    return hasInstance(AlertState.PENDING)
        || downtime.isDownWithin(Downtime.Server.PROMETHEUS, nowMillis - warmUpMillis, nowMillis);
  }

  /**
   * An instance that ended for lack of scrapes is not resolved until new ones leave it inactive.
   */
  private boolean isHidden(long nowNanos) {
    ScrapedInputs inputs = new ScrapedInputs(monitoring, expressions(), nowNanos);
    long reactionMillis = new AlertTiming(monitoring).reactionMillis(name);
    boolean isPending = hasInstance(AlertState.PENDING);
    for (AlertEpisode episode : firings().toList()) {
      long endedMillis = episode.endedAtMillis().orElse(Long.MAX_VALUE);
      for (ScrapeGap gap : inputs.gapsBehind(episode.labels())) {
        long seenMillis = gap.untilMillis() + reactionMillis;
        // An alert about the gap itself starts within it, and rightly ends after it.
        long lastMillis =
            episode.activeAtMillis() <= gap.fromMillis() ? seenMillis : gap.untilMillis();
        boolean hasEndedIt = gap.fromMillis() <= endedMillis && endedMillis <= lastMillis;
        if (hasEndedIt && (isPending || monitoring.millisAt(nowNanos) <= seenMillis)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean hasFired() {
    return firings().findAny().isPresent();
  }

  private Stream<AlertEpisode> firings() {
    return monitoring.episodes().stream()
        .filter(each -> each.alertName().equals(name) && each.firedAtMillis().isPresent());
  }

  @Override
  public String explain(long nowNanos) {
    if (hasInstance(AlertState.FIRING)) {
      return name + " is firing";
    }
    if (hasInstance(AlertState.PENDING)) {
      return name + " is pending";
    }
    if (!whileFiring && isHidden(nowNanos)) {
      return name + " ended while a fault of the monitoring hid its series";
    }
    if (!whileFiring && hasFired()) {
      return name
          + (isOfEarlierFault()
              ? " has not fired since the latest fault started"
              : " ended only because Prometheus was stopped");
    }
    List<String> parts =
        new ArrayList<>(List.of(name + (hasFired() ? " is inactive" : " has never fired")));
    QueryAnnotations annotations = QueryAnnotations.of(monitoring);
    for (RuleStatus rule : rules()) {
      parts.addAll(
          rule.error().isEmpty()
              ? annotations.infos(rule, monitoring.rules())
              : List.of("its rule fails to evaluate: " + rule.error()));
    }
    return String.join("; ", parts);
  }

  private boolean hasInstance(AlertState state) {
    return rules().stream()
        .flatMap(rule -> rule.alerts().stream())
        .anyMatch(alert -> alert.state() == state);
  }

  private List<RuleStatus> rules() {
    return monitoring.rules().stream()
        .filter(each -> each.rule() instanceof Rule.Alerting && each.rule().name().equals(name))
        .toList();
  }
}
