package dev.skew.observe.alert;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Leaves out the alerts that cannot affect the ones a caller asks about. */
public final class AlertSelection {

  private AlertSelection() {}

  /**
   * The groups with their recording rules and the named alerts. They are returned whole if one of
   * those rules may read another alert, or if a name is unknown and an error should suggest others.
   */
  public static List<RuleGroup> of(List<RuleGroup> groups, Set<String> alerts) {
    Predicate<Rule> isKept = rule -> rule instanceof Rule.Recording || alerts.contains(rule.name());
    List<Rule> all = groups.stream().flatMap(group -> group.rules().stream()).toList();
    List<Rule> others = all.stream().filter(isKept.negate()).toList();
    boolean readsOthers =
        all.stream()
            .filter(isKept)
            .anyMatch(
                reader ->
                    others.stream().anyMatch(other -> RuleDependencies.mayRead(reader, other)));
    return readsOthers || !RulePack.alertNames(groups).containsAll(alerts)
        ? groups
        : groups.stream().map(group -> group.only(isKept)).toList();
  }
}
