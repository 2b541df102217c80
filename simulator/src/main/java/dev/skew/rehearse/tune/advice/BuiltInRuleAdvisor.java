package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.tune.advice.Tuning.Addition;
import dev.skew.rehearse.tune.rule.Candidates.Setting;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import dev.skew.rehearse.tune.trial.NamedFault;
import dev.skew.rehearse.tune.trial.RuleRuns;
import dev.skew.rehearse.tune.trial.Score;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Suggests built-in rules for faults that the user's rules miss.
 *
 * @param builtIn the built-in rules of the model in use
 * @param rules their results in the same runs as the user's rules
 */
record BuiltInRuleAdvisor(RuleSet builtIn, List<RuleRuns> rules, RuleSet userRules) {

  private static final double TOLERANCE_SECONDS = 60;

  private record Option(Addition addition, Score selection) {
    static Option of(RuleRuns rule, Setting setting, List<Rule.Recording> reads) {
      String file = rule.candidates().group().file();
      Rule.Alerting variant = rule.candidates().variant(setting).rule();
      Addition addition = new Addition(file, variant, reads, rule.half(true).score(setting));
      return new Option(addition, rule.half(false).score(setting));
    }
  }

  /**
   * For each fault, a rule that detects it soon and is silent on routine events, if there is one.
   */
  Map<NamedFault, Addition> additionsFor(List<NamedFault> faults) {
    List<Option> options = rules.stream().flatMap(each -> option(each).stream()).toList();
    Map<NamedFault, Addition> additions = new TreeMap<>();
    faults.forEach(fault -> best(fault, options).ifPresent(each -> additions.put(fault, each)));
    return additions;
  }

  /** A built-in rule, with a longer {@code for} if routine events require one. */
  private Optional<Option> option(RuleRuns rule) {
    List<Rule.Recording> reads = new ArrayList<>(recordings(rule.rule().expression()));
    List<Rule> present =
        userRules.groups().stream().flatMap(each -> each.rules().stream()).toList();
    reads.removeIf(read -> RuleSet.contains(userRules.groups(), read));
    if (present.stream().anyMatch(each -> collides(each, rule.rule(), reads))
        || assumesKubernetes(rule.rule(), present)) {
      return Optional.empty();
    }
    BenignEvidence evidence = new BenignEvidence(rule);
    return rule.candidates().settings().stream()
        .filter(each -> each.forMillis() >= rule.rule().forMillis() && evidence.hasMargin(each))
        .min(Comparator.comparingLong(Setting::forMillis))
        .map(setting -> Option.of(rule, setting, reads));
  }

  /** Only a rule that reads kube-state-metrics shows that the team has it. */
  static boolean assumesKubernetes(Rule suggestion, List<Rule> present) {
    return readsKubernetes(suggestion)
        && present.stream().noneMatch(BuiltInRuleAdvisor::readsKubernetes);
  }

  private static boolean readsKubernetes(Rule rule) {
    return ExpressionTraits.metrics(rule.expression()).stream()
        .anyMatch(name -> name.startsWith("kube_"));
  }

  /**
   * Whether adding an alert and its recording rules would duplicate the output of a user's rule.
   */
  private static boolean collides(Rule present, Rule.Alerting alert, List<Rule.Recording> reads) {
    return present instanceof Rule.Alerting other
        ? other.name().equals(alert.name()) && Severity.label(other).equals(Severity.label(alert))
        : reads.stream().anyMatch(each -> each.name().equals(present.name()));
  }

  /** The built-in recording rules that an expression depends on, transitively. */
  private List<Rule.Recording> recordings(Expr expression) {
    List<Rule> read = new SelectorCoverage(builtIn.groups(), List.of()).dependencies(expression);
    return builtIn.groups().stream()
        .flatMap(group -> group.rules().stream())
        .filter(each -> each instanceof Rule.Recording && read.contains(each))
        .map(Rule.Recording.class::cast)
        .toList();
  }

  /**
   * Among the rules that detect a fault about as fast as any, selects the most specific: the one
   * that other faults trigger least.
   */
  private static Optional<Addition> best(NamedFault fault, List<Option> options) {
    List<Option> detecting =
        options.stream()
            .filter(each -> each.selection.usuallyDetects(fault))
            .filter(each -> each.addition.score().usuallyDetects(fault))
            .toList();
    double fastest =
        detecting.stream()
            .mapToDouble(each -> each.selection.undetectedSeconds(fault))
            .min()
            .orElse(0);
    return detecting.stream()
        .filter(each -> each.selection.undetectedSeconds(fault) <= fastest + TOLERANCE_SECONDS)
        .min(
            Comparator.<Option>comparingInt(
                    each -> each.selection.detectedCount() - each.selection.detectedCount(fault))
                .thenComparingDouble(each -> each.selection.undetectedSeconds(fault)))
        .map(Option::addition);
  }
}
