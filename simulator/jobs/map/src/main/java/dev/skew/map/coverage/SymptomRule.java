package dev.skew.map.coverage;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.application.Kind;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A rule that could close a gap of a coverage map.
 *
 * @param evaluated the same rule under the names that the simulated series have
 * @param missingMetric a metric that the rule reads, and that the team is not known to export
 */
public record SymptomRule(
    Rule.Alerting rule, Rule.Alerting evaluated, Optional<String> missingMetric) {

  /**
   * The rules that a system can exercise, first those on the team's own metrics.
   *
   * @param labels the labels that make an alert of the team page
   */
  public static List<SymptomRule> of(
      Scenario system, Adoption adoption, RuleSet team, Map<String, String> labels) {
    TeamMetrics metrics = new TeamMetrics(adoption, system.model());
    TeamScope scope = new TeamScope(system, team, adoption.lister());
    Set<String> takenNames = new HashSet<>(team.alerts().stream().map(Rule::name).toList());
    List<SymptomRule> rules = new ArrayList<>();
    for (Symptom symptom : Symptom.all()) {
      String name = claimName(symptom.alert(), takenNames);
      if (symptom.condition() instanceof SignalCondition condition) {
        if (isOnlyOfAdded(condition, system)) {
          continue;
        }
        for (Binding binding : metrics.bindings()) {
          Optional<String> expression = condition.expressionFor(binding, metrics.bindings());
          if (expression.isPresent()) {
            Rule.Alerting rule = symptom.toRule(name, expression.get(), labels);
            rules.add(scoped(symptom, rule, scope, metrics.missingFor(binding)));
            break;
          }
        }
      } else if (symptom.condition() instanceof Symptom.Expression expression) {
        Rule.Alerting rule = symptom.toRule(name, expression.promql(), labels);
        rules.add(scoped(symptom, rule, scope, metrics.missingFor(rule)));
      }
    }
    rules.sort(Comparator.comparing(rule -> rule.missingMetric().isPresent()));
    return rules;
  }

  private static SymptomRule scoped(
      Symptom symptom, Rule.Alerting rule, TeamScope scope, Optional<String> missingMetric) {
    return new SymptomRule(
        symptom.withExpression(rule, scope.apply(rule.expression())),
        symptom.withExpression(rule, scope.applyStated(rule.expression())),
        missingMetric);
  }

  /** Nobody can export the signals of an ingress that only the draft has. */
  private static boolean isOnlyOfAdded(SignalCondition condition, Scenario system) {
    List<String> added = DraftFacts.of(system).added();
    CallGraph graph = system.machinery().services();
    return !added.isEmpty()
        && condition.signal() == Signal.INGRESS_DURATION
        && graph.serviceNames().stream()
            .filter(name -> graph.application().kindOf(name) instanceof Kind.Ingress)
            .allMatch(added::contains);
  }

  /** Whether another alert reads the same metrics, directly or through recording rules. */
  boolean readsLike(RuleInputs other) {
    Set<String> theirs =
        other.selectors().stream()
            .map(Expr.VectorSelector::metric)
            .filter(name -> !name.contains(":"))
            .collect(Collectors.toSet());
    return theirs.equals(Set.copyOf(ExpressionTraits.metrics(rule.expression())));
  }

  /** Returns a name that no other alert has, and marks it as taken. */
  private static String claimName(String wanted, Set<String> takenNames) {
    String name = wanted;
    while (!takenNames.add(name)) {
      name += "Too";
    }
    return name;
  }
}
