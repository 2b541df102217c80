package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Looks at rules, and at queries, with all checks that are about them. */
public final class RuleLint {

  private static final List<Check> CHECKS =
      List.of(
          new ConditionCheck(),
          new PartnerCheck(),
          new MatchingCheck(),
          new RangeCheck(),
          new CounterCheck(),
          new WindowCheck(),
          new QuantileCheck(),
          new TargetLabelCheck(),
          new SplitAggregationCheck(),
          new TextCheck(),
          new HoldCheck());

  /** Those of mistakes that are some whatever an expression is for. */
  private static final List<Check> OF_QUERIES =
      List.of(new PartnerCheck(), new CounterCheck(), new QuantileCheck(), new TargetLabelCheck());

  private RuleLint() {}

  /** One kind of look at a rule. */
  interface Check {

    void look(Rule rule, RuleGroup group, Findings findings);
  }

  /**
   * All findings, in the order of the file.
   *
   * @param scrapeMillis between two samples of a series
   */
  public static List<Finding> findings(RuleFile file, long scrapeMillis) {
    return findings(file, new LintContext(scrapeMillis, file.groups(), List.of()));
  }

  /** The same for a file that is part of a set. */
  public static List<Finding> findings(RuleFile file, LintContext context) {
    List<Finding> found = new ArrayList<>();
    for (RuleGroup group : file.groups()) {
      for (Rule rule : group.rules()) {
        found.addAll(findings(CHECKS, rule, group, Places.of(rule), context));
      }
    }
    found.sort(Comparator.comparing(Finding::problem));
    return found;
  }

  /** Only the aggregations that a target label keeps from combining targets. */
  public static List<Finding> splitAggregations(List<RuleGroup> groups, LintContext context) {
    List<Check> checks = List.of(new SplitAggregationCheck());
    List<Finding> found = new ArrayList<>();
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        found.addAll(findings(checks, rule, group, Places.of(rule), context));
      }
    }
    return found;
  }

  /** Those of one rule of a group. */
  public static List<Finding> findings(Rule rule, RuleGroup group, long scrapeMillis) {
    return findings(
        CHECKS,
        rule,
        group,
        Places.of(rule),
        new LintContext(scrapeMillis, List.of(group), List.of()));
  }

  /**
   * Those of an expression that somebody asks. Its lines and columns are those of the text.
   *
   * @param text that the expression was read from
   */
  public static List<Finding> findings(Expr expression, String text, long scrapeMillis) {
    Rule query = new Rule.Recording("", expression, Labels.EMPTY, Map.of());
    RuleGroup group = new RuleGroup("", "", scrapeMillis, 0, 0, List.of(query));
    return findings(
        OF_QUERIES,
        query,
        group,
        Places.of(text),
        new LintContext(scrapeMillis, List.of(), List.of()));
  }

  private static List<Finding> findings(
      List<Check> checks, Rule rule, RuleGroup group, Places places, LintContext context) {
    List<Finding> found = new ArrayList<>();
    Findings findings = new Findings(places, context, found);
    checks.forEach(check -> check.look(rule, group, findings));
    return found;
  }
}
