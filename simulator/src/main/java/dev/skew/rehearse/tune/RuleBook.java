package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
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
 * Rules that are judged together.
 *
 * @param routing who hears of their alerts
 * @param alerts the alerting rules, in the order of the groups
 */
public record RuleBook(List<RuleGroup> groups, Routing routing, List<Rule.Alerting> alerts) {

  /** Includes rules that cannot be exercised; {@link Tuner} has a lower limit for the others. */
  private static final int MOST_ALERTS = 5_000;

  public RuleBook {
    groups = List.copyOf(groups);
    alerts = List.copyOf(alerts);
  }

  /**
   * The rules of a file as they are.
   *
   * @throws BadFileException where there is no alert, or more than can be judged at a time
   */
  public static RuleBook of(RuleFile file, Routing routing) throws BadFileException {
    RuleBook book = of(file.groups(), routing);
    int alerts = book.alerts.size();
    Problems problems = new Problems(file.name());
    if (alerts == 0) {
      problems.add(1, 1, "", "no alerting rules to evaluate; add at least one");
    } else if (alerts > MOST_ALERTS) {
      problems.add(
          1,
          1,
          "",
          "%,d alerting rules exceed the limit of %,d; split the file"
              .formatted(alerts, MOST_ALERTS));
    }
    problems.throwIfAny();
    return book;
  }

  /** Rules as they are. */
  public static RuleBook of(List<RuleGroup> groups, Routing routing) {
    return new RuleBook(groups, routing, AlertingConfig.of(groups).alerts());
  }

  /** A name for each alert by which people can tell it from others of its name. */
  List<String> names() {
    Set<String> names = new LinkedHashSet<>();
    for (Rule.Alerting alert : alerts) {
      boolean isOnly =
          alerts.stream().filter(each -> each.name().equals(alert.name())).count() == 1;
      AlertTemplate severity = alert.labels().get("severity");
      String name =
          isOnly || severity == null ? alert.name() : alert.name() + " " + severity.text();
      String unique = name;
      for (int twin = 2; names.contains(unique); twin++) {
        unique = name + " #" + twin;
      }
      names.add(unique);
    }
    return List.copyOf(names);
  }
}
