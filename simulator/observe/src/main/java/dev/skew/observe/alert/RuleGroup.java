package dev.skew.observe.alert;

import java.util.List;
import java.util.function.Predicate;

/**
 * Rules that are evaluated sequentially with the same timestamp.
 *
 * @param file the file that defines the group
 * @param intervalMillis the evaluation interval
 * @param queryOffsetMillis how far in the past it evaluates
 * @param limit the maximum number of alerts or series per rule; 0 for no limit
 * @param statesInterval false if the file sets no interval, so that the group has a default one
 */
public record RuleGroup(
    String file,
    String name,
    long intervalMillis,
    long queryOffsetMillis,
    int limit,
    List<Rule> rules,
    boolean statesInterval) {

  public RuleGroup {
    if (intervalMillis <= 0) {
      throw new IllegalArgumentException("interval must be positive, got " + intervalMillis);
    }
    rules = List.copyOf(rules);
  }

  /** Creates a group that states its interval. */
  public RuleGroup(
      String file,
      String name,
      long intervalMillis,
      long queryOffsetMillis,
      int limit,
      List<Rule> rules) {
    this(file, name, intervalMillis, queryOffsetMillis, limit, rules, /* statesInterval= */ true);
  }

  /** The alerting rules of some groups, in file order. */
  public static List<Rule.Alerting> alertsOf(List<RuleGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.rules.stream())
        .filter(Rule.Alerting.class::isInstance)
        .map(Rule.Alerting.class::cast)
        .toList();
  }

  /** The groups with only the rules that satisfy a condition. Groups without any are left out. */
  public static List<RuleGroup> only(List<RuleGroup> groups, Predicate<Rule> condition) {
    return groups.stream()
        .map(group -> group.only(condition))
        .filter(group -> !group.rules.isEmpty())
        .toList();
  }

  /** Returns a copy with a different interval. */
  public RuleGroup every(long otherIntervalMillis) {
    return new RuleGroup(file, name, otherIntervalMillis, queryOffsetMillis, limit, rules);
  }

  /** Returns a copy with the rules that satisfy a condition. */
  public RuleGroup only(Predicate<Rule> condition) {
    return with(rules.stream().filter(condition).toList());
  }

  /** Returns a copy with different rules. */
  public RuleGroup with(List<Rule> otherRules) {
    return new RuleGroup(
        file, name, intervalMillis, queryOffsetMillis, limit, otherRules, statesInterval);
  }
}
