package dev.skew.map.setting;

import dev.skew.map.plan.TuningPlan;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.ExprTrees;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.tune.FaultUse;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.Candidates.Setting;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Suggests built-in rules, in a team's own terms, for faults that its rules miss. */
public final class BuiltInRuleAdvisor {
  private static final double TOLERANCE_SECONDS = 60;

  /** A built-in rule, with its scores on the two halves of the seeds. */
  private record Option(
      String file, Rule.Alerting rule, List<Rule.Recording> reads, Score selection, Score heldOut) {

    boolean detects(NamedFault fault) {
      return selection.usuallyDetects(fault) && heldOut.usuallyDetects(fault);
    }

    Option as(Rule.Alerting other) {
      return new Option(file, other, reads, selection, heldOut);
    }
  }

  private final RuleSet builtIn;
  private final RuleSet userRules;
  private final RuleInputs.Resolver inputs;
  private final Map<String, PlannedFault> planned = new HashMap<>();
  private final List<Option> options;

  /**
   * Scores the built-in rules.
   *
   * @param rules their results in the same runs as the user's rules
   * @param faults the faults of the automatic plan, if there is one
   */
  public BuiltInRuleAdvisor(
      RuleSet builtIn, List<RuleRuns> rules, RuleSet userRules, List<PlannedFault> faults) {
    this.builtIn = builtIn;
    this.userRules = userRules;
    this.inputs = new RuleInputs.Resolver(userRules.groups());
    faults.forEach(each -> planned.put(each.name(), each));
    this.options =
        rules.stream()
            .filter(RuleRuns::isSimulated)
            .flatMap(each -> option(each).stream())
            .toList();
  }

  /** The built-in rules that could be suggested to a team. Runs need not evaluate any others. */
  public static List<RuleGroup> suggestible(List<RuleGroup> builtIn, RuleSet userRules) {
    TeamConventions conventions =
        conventionsOf(userRules.alerts(), new RuleInputs.Resolver(userRules.groups()));
    Set<Rule> kept = new HashSet<>(); // never iterated
    for (Rule.Alerting alert : AlertingConfig.of(builtIn).alerts()) {
      List<Rule.Recording> reads = recordings(builtIn, alert.expression());
      if (!TeamConventions.readsOnlyIntent(alert.expression())
          && !comparesWithPast(alert.expression())
          && conventions.adapt(alert, missingIn(userRules, reads), true).isPresent()) {
        kept.add(alert);
        kept.addAll(reads);
      }
    }
    return RuleGroup.only(builtIn, kept::contains);
  }

  /** Such a rule resolves once the failure is as old as its lookback, whether it lasts or not. */
  private static boolean comparesWithPast(Expr expression) {
    return ExprTrees.walk(expression, Expr.Binary.class)
        .filter(each -> each.operator().isComparison() || each.operator() == BinaryOperator.UNLESS)
        .anyMatch(
            each ->
                ExpressionTraits.metrics(each.left()).equals(ExpressionTraits.metrics(each.right()))
                    && (ExpressionTraits.windowMillis(each.left()) == 0)
                        != (ExpressionTraits.windowMillis(each.right()) == 0));
  }

  private static TeamConventions conventionsOf(
      List<Rule.Alerting> team, RuleInputs.Resolver inputs) {
    List<Rule.Alerting> alerts = team.stream().filter(each -> !each.isHeartbeat()).toList();
    return new TeamConventions(
        alerts, alerts.stream().flatMap(each -> inputs.of(each).selectors().stream()).toList());
  }

  private static List<Rule.Recording> missingIn(RuleSet rules, List<Rule.Recording> recordings) {
    return recordings.stream().filter(each -> !RuleSet.contains(rules.groups(), each)).toList();
  }

  /**
   * For each fault, a rule that detects it soon and is silent on routine events, if there is one.
   */
  public List<Addition> additionsFor(List<NamedFault> faults, List<? extends TeamRule> team) {
    List<Rule.Alerting> alerts = team.stream().map(TeamRule::rule).toList();
    TeamConventions conventions = conventionsOf(alerts, inputs);
    List<Option> adapted =
        options.stream()
            .filter(each -> faults.stream().anyMatch(each::detects))
            .filter(each -> team.stream().noneMatch(own -> duplicates(each.rule, own)))
            .flatMap(
                each ->
                    conventions
                        .adapt(each.rule, each.reads, hurtsUsers(each))
                        .map(each::as)
                        .stream())
            .toList();
    Map<Option, List<NamedFault>> chosen = new LinkedHashMap<>();
    for (NamedFault fault : faults) {
      best(fault, List.copyOf(chosen.keySet()))
          .or(() -> best(fault, adapted))
          .ifPresent(each -> chosen.computeIfAbsent(each, key -> new ArrayList<>()).add(fault));
    }
    List<Addition> additions = new ArrayList<>();
    chosen.forEach(
        (each, detected) ->
            additions.add(
                new Addition(
                    each.file,
                    each.rule,
                    each.reads,
                    each.heldOut,
                    List.copyOf(detected),
                    fileOf(alerts))));
    return additions;
  }

  /** The undetected faults that concern a team and that it has no rule for. */
  public static List<NamedFault> needingRule(
      List<NamedFault> undetected, List<? extends TeamRule> team, Optional<TuningPlan> plan) {
    Map<String, PlannedFault> planned = new HashMap<>(); // never iterated
    plan.stream().flatMap(TuningPlan::faults).forEach(each -> planned.put(each.name(), each));
    Set<String> aimed = new HashSet<>(); // never iterated
    team.forEach(rule -> rule.facts().aimed().forEach(each -> aimed.add(each.name())));
    return undetected.stream()
        .filter(
            fault -> {
              PlannedFault own = planned.get(fault.label());
              return own == null
                  || (concerns(own, aimed, plan.orElseThrow().named())
                      && team.stream()
                          .filter(rule -> rule.facts().isAimed(fault))
                          .noneMatch(rule -> addresses(rule, own, planned)));
            })
        .toList();
  }

  /** A plan also runs faults only to show a gap, which the team may close in other files. */
  static boolean concerns(PlannedFault fault, Set<String> aimed, List<String> named) {
    return named.contains(fault.name())
        || aimed.contains(fault.name())
        || fault.use().flatMap(FaultUse::obviousFault).filter(aimed::contains).isPresent();
  }

  /** Whether only the size of a fault, or a defect that the report names, kept a rule silent. */
  private static boolean addresses(
      TeamRule rule, PlannedFault fault, Map<String, PlannedFault> planned) {
    return !rule.verdict().kind().isConclusive()
        || rule.verdict().detected().stream()
            .map(found -> planned.get(found.fault()))
            .anyMatch(other -> other != null && other.family().equals(fault.family()));
  }

  /** A second rule on the same metrics does not repair the first. */
  public static boolean duplicates(Rule.Alerting alert, TeamRule own) {
    return own.rule().name().equals(alert.name())
        || (own.verdict().detected().isEmpty()
            && ExpressionTraits.metrics(own.rule().expression())
                .equals(ExpressionTraits.metrics(alert.expression())));
  }

  /** Nothing says whether the faults of a user's scenario do. */
  private boolean hurtsUsers(Option option) {
    return option.selection.detections().keySet().stream()
        .filter(option::detects)
        .map(fault -> planned.get(fault.label()))
        .allMatch(fault -> fault != null && fault.hurtsUsers());
  }

  private String fileOf(List<Rule.Alerting> alerts) {
    Rule last = alerts.get(alerts.size() - 1);
    return userRules.groups().stream()
        .filter(group -> group.rules().contains(last))
        .findFirst()
        .orElseThrow()
        .file();
  }

  /** A built-in rule, with a longer {@code for} if routine events require one. */
  private Optional<Option> option(RuleRuns rule) {
    List<Rule.Recording> reads =
        missingIn(userRules, recordings(builtIn.groups(), rule.rule().expression()));
    boolean overwrites =
        userRules.groups().stream()
            .flatMap(each -> each.rules().stream())
            .anyMatch(own -> reads.stream().anyMatch(each -> each.name().equals(own.name())));
    if (overwrites) {
      return Optional.empty();
    }
    BenignEvidence evidence = new BenignEvidence(rule);
    return rule.candidates().settings().stream()
        .filter(each -> each.forMillis() >= rule.rule().forMillis() && evidence.hasMargin(each))
        .min(Comparator.comparingLong(Setting::forMillis))
        .map(
            setting ->
                new Option(
                    rule.candidates().group().file(),
                    rule.candidates().variant(setting).rule(),
                    reads,
                    rule.half(/* isHeldOut= */ false).score(setting),
                    rule.half(/* isHeldOut= */ true).score(setting)));
  }

  /** The built-in recording rules that an expression depends on, transitively. */
  private static List<Rule.Recording> recordings(List<RuleGroup> builtIn, Expr expression) {
    List<Rule> read = new SelectorCoverage(builtIn, List.of()).dependencies(expression);
    return builtIn.stream()
        .flatMap(group -> group.rules().stream())
        .filter(each -> each instanceof Rule.Recording && read.contains(each))
        .map(Rule.Recording.class::cast)
        .toList();
  }

  /**
   * Among the rules that detect a fault about as fast as any, selects the most specific: the one
   * that other faults trigger least.
   */
  private static Optional<Option> best(NamedFault fault, List<Option> options) {
    List<Option> detecting = options.stream().filter(each -> each.detects(fault)).toList();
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
                .thenComparingDouble(each -> each.selection.undetectedSeconds(fault)));
  }
}
