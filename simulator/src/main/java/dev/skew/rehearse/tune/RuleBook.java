package dev.skew.rehearse.tune;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.template.AlertTemplate;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Rules that are judged together, and what might stand in their places.
 *
 * @param routing who hears of their alerts
 * @param alerts the alerting rules, in the order of the groups
 * @param versions of each of them, itself first
 */
public record RuleBook(
    List<RuleGroup> groups,
    Routing routing,
    List<Rule.Alerting> alerts,
    List<List<Version>> versions) {

  /** Each is evaluated with some sixty settings in every future. */
  private static final int MOST_ALERTS = 200;

  public RuleBook {
    groups = List.copyOf(groups);
    alerts = List.copyOf(alerts);
    versions = versions.stream().map(List::copyOf).toList();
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
          "%,d alerting rules exceed the limit of %d; split the file"
              .formatted(alerts, MOST_ALERTS));
    }
    problems.throwIfAny();
    return book;
  }

  /** Rules as they are. */
  public static RuleBook of(List<RuleGroup> groups, Routing routing) {
    List<Rule.Alerting> alerts = new ArrayList<>();
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alerting) {
          alerts.add(alerting);
        }
      }
    }
    return new RuleBook(
        groups,
        routing,
        alerts,
        alerts.stream().map(each -> List.of(new Version(each, 0))).toList());
  }

  /** The same with other thresholds and holds beside each rule. */
  public RuleBook swept() {
    return with(alerts.stream().map(Version::of).toList());
  }

  RuleBook with(List<List<Version>> others) {
    return new RuleBook(groups, routing, alerts, others);
  }

  /** What is evaluated in the place of each rule, by identity: two may be equal. */
  IdentityHashMap<Rule.Alerting, List<Rule.Alerting>> alternatives() {
    IdentityHashMap<Rule.Alerting, List<Rule.Alerting>> others = new IdentityHashMap<>();
    for (int i = 0; i < alerts.size(); i++) {
      others.put(alerts.get(i), versions.get(i).stream().skip(1).map(Version::rule).toList());
    }
    return others;
  }

  /** A name for each alert by which people can tell it from others of its name. */
  List<String> names() {
    List<String> names = new ArrayList<>();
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
    return names;
  }

  /** The pace of each rule. */
  long intervalMillis(int alert) {
    Rule.Alerting rule = alerts.get(alert);
    return groups.stream()
        .filter(group -> group.rules().stream().anyMatch(each -> each == rule))
        .mapToLong(RuleGroup::intervalMillis)
        .findFirst()
        .orElseThrow();
  }
}
