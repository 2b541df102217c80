package dev.skew.serve.prometheus;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.ArrayList;
import java.util.List;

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
  public boolean holds(long nowNanos) {
    boolean isFiring = hasInstance(AlertState.FIRING);
    return whileFiring ? isFiring : !isFiring && hasFired();
  }

  private boolean hasFired() {
    return monitoring.episodes().stream()
        .anyMatch(each -> each.alertName().equals(name) && each.firedAtMillis().isPresent());
  }

  @Override
  public String explain(long nowNanos) {
    if (hasInstance(AlertState.FIRING)) {
      return name + " is firing";
    }
    if (hasInstance(AlertState.PENDING)) {
      return name + " is pending";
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
