package dev.skew.rehearse.tune.rule;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Rules that are evaluated together, with their routing.
 *
 * @param alerts the alerting rules, in group order
 */
public record RuleSet(List<RuleGroup> groups, Routing routing, List<Rule.Alerting> alerts) {

  private static final int MAX_ALERTS = 5_000;

  public RuleSet {
    groups = List.copyOf(groups);
    alerts = List.copyOf(alerts);
  }

  /**
   * The rules of a file.
   *
   * @throws BadFileException if it has no alerts or too many
   */
  public static RuleSet of(RuleFile file, Routing routing) throws BadFileException {
    RuleSet ruleSet = of(file.groups(), routing);
    int alerts = ruleSet.alerts.size();
    if (alerts == 0 || alerts > MAX_ALERTS) {
      String message =
          alerts == 0
              ? "no alerting rules to evaluate; add at least one"
              : "%,d alerting rules exceed the limit of %,d; split the file"
                  .formatted(alerts, MAX_ALERTS);
      throw new BadFileException(List.of(new Problem(file.name(), 1, 1, "", message)));
    }
    return ruleSet;
  }

  public static RuleSet of(List<RuleGroup> groups, Routing routing) {
    return new RuleSet(groups, routing, AlertingConfig.of(groups).alerts());
  }

  /** Whether the alerts of a rule arrive at Alertmanager. */
  public boolean isSent(Rule.Alerting rule) {
    return routing.whyUnsent(rule).isEmpty();
  }

  /** Whether groups have a rule with the same name and expression. */
  public static boolean contains(List<RuleGroup> groups, Rule rule) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .anyMatch(
            own -> own.name().equals(rule.name()) && own.expression().equals(rule.expression()));
  }

  /** A unique display name for each alert. */
  public List<String> names() {
    Set<String> names = new LinkedHashSet<>();
    for (Rule.Alerting alert : alerts) {
      boolean isUnique =
          alerts.stream().filter(each -> each.name().equals(alert.name())).count() == 1;
      AlertTemplate severity = alert.labels().get("severity");
      String name =
          isUnique || severity == null ? alert.name() : alert.name() + " " + severity.text();
      String unique = name;
      for (int suffix = 2; names.contains(unique); suffix++) {
        unique = name + " #" + suffix;
      }
      names.add(unique);
    }
    return List.copyOf(names);
  }
}
