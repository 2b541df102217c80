package dev.skew.map.coverage;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The version of a team's rules for which a map is drawn.
 *
 * @param setIndex the index of their results in the outcome of a run
 */
public record MappedRules(int setIndex, RuleSet ruleSet, List<Alert> alerts) {

  /**
   * One alerting rule.
   *
   * @param index its place in the results of a run
   * @param name unique among the rules
   * @param isAssumed whether it rests on an assumed binding
   * @param premises gives what else an alert with some labels needs in order to notify
   */
  public record Alert(
      int index,
      String name,
      Rule.Alerting rule,
      boolean isAssumed,
      Function<Labels, List<Premise>> premises) {}

  /** Takes the names of the rules that rest on assumed bindings. */
  public static MappedRules of(
      int setIndex, RuleSet ruleSet, Adoption adoption, Set<String> assumed) {
    List<Alert> alerts = new ArrayList<>();
    for (String name : ruleSet.names()) {
      int index = alerts.size();
      Rule.Alerting rule = ruleSet.alerts().get(index);
      boolean mayBeUnsent = ruleSet.routing().unsent().isUndecided(rule);
      RulePremises premises =
          new RulePremises(
              name,
              adoption.of(rule),
              adoption.profile(),
              mayBeUnsent,
              DefaultRouting.presumesPage(ruleSet.routing(), rule));
      alerts.add(new Alert(index, name, rule, assumed.contains(name), premises::of));
    }
    return new MappedRules(setIndex, ruleSet, List.copyOf(alerts));
  }

  /** The rules as far as their premises are known before any verdict. */
  public static MappedRules planned(int setIndex, RuleSet ruleSet, Adoption adoption) {
    Set<String> assumed =
        IntStream.range(0, ruleSet.alerts().size())
            .filter(index -> !adoption.of(ruleSet.alerts().get(index)).assumed().isEmpty())
            .mapToObj(ruleSet.names()::get)
            .collect(Collectors.toSet()); // never iterated
    return of(setIndex, ruleSet, adoption, assumed);
  }

  /** The rules with every assumption taken as true, which is enough to find the gaps. */
  static MappedRules asAssumed(int setIndex, RuleSet ruleSet) {
    List<Alert> alerts = new ArrayList<>();
    for (String name : ruleSet.names()) {
      int index = alerts.size();
      Rule.Alerting rule = ruleSet.alerts().get(index);
      alerts.add(new Alert(index, name, rule, /* isAssumed= */ false, any -> List.of()));
    }
    return new MappedRules(setIndex, ruleSet, List.copyOf(alerts));
  }
}
