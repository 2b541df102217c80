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

/** Runs all applicable lint checks on rules and queries. */
public final class RuleLint {

  private static final List<Check> CHECKS =
      List.of(
          new ConditionCheck(),
          new OperandCheck(),
          new MatchingCheck(),
          new SelectorCheck(),
          new BucketBoundCheck(),
          new RemovedCheck(),
          new OptInCheck(),
          new RangeCheck(),
          new TimestampCheck(),
          new GaugeCheck(),
          new NameCheck(),
          new StatusCodeCheck(),
          new BackOffCheck(),
          new UnknownStateCheck(),
          new CounterCheck(),
          new WindowCheck(),
          new QuantileCheck(),
          new TargetLabelCheck(),
          new SplitAggregationCheck(),
          new TemplateCheck(),
          new ForDurationCheck(),
          DuplicateAlerts::inspect);

  /** The checks that also apply to ad hoc queries. */
  private static final List<Check> QUERY_CHECKS =
      List.of(new OperandCheck(), new CounterCheck(), new QuantileCheck(), new TargetLabelCheck());

  private RuleLint() {}

  interface Check {

    void inspect(Rule rule, FindingCollector findings);
  }

  /**
   * Returns all findings in source order.
   *
   * @param scrapeMillis the scrape interval
   */
  public static List<Finding> findings(RuleFile file, long scrapeMillis) {
    return findings(file, new LintContext(scrapeMillis, file.groups(), List.of()));
  }

  /** Returns the findings of a file that is part of a rule set. */
  public static List<Finding> findings(RuleFile file, LintContext context) {
    List<Finding> found = findings(CHECKS, file.groups(), context);
    found.sort(Comparator.comparing(Finding::problem));
    return found;
  }

  /** The findings and notes of an alert, followed by those of the recording rules that it reads. */
  public static List<Finding> affecting(Rule.Alerting alert, LintContext context) {
    List<Finding> found = findings(CHECKS, alert, context.groupOf(alert), alert, context);
    for (Rule rule : context.recordingRules().readBy(alert.expression())) {
      RuleGroup group = context.groupOf(rule);
      if (context.hasFindings(
          rule, each -> !findings(CHECKS, each, group, each, context).isEmpty())) {
        // Of several rules for one metric, the alert may read only the series of the others.
        boolean isSole = context.recordingRules().count(rule.name()) == 1;
        for (Finding each : findings(CHECKS, rule, group, alert, context)) {
          found.add(
              isSole || each.effect() == Finding.Effect.CANNOT_FIRE ? each : each.withoutEffect());
        }
      }
    }
    return found;
  }

  /**
   * Whether the name of an alert says that it is for many objects at once, as in a restart storm.
   */
  public static boolean isAboutMany(Rule.Alerting alert) {
    return BackOffCheck.isAboutMany(alert);
  }

  /** Only the aggregations that a target label keeps from combining targets. */
  public static List<Finding> splitAggregations(List<RuleGroup> groups, LintContext context) {
    return findings(List.of(new SplitAggregationCheck()), groups, context);
  }

  private static List<Finding> findings(
      List<Check> checks, List<RuleGroup> groups, LintContext context) {
    List<Finding> found = new ArrayList<>();
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        found.addAll(findings(checks, rule, group, rule, context));
      }
    }
    return found;
  }

  public static List<Finding> findings(Rule rule, RuleGroup group, long scrapeMillis) {
    return findings(
        CHECKS, rule, group, rule, new LintContext(scrapeMillis, List.of(group), List.of()));
  }

  /**
   * Returns the findings of an ad hoc query, with positions in its text.
   *
   * @param text the source of the expression
   */
  public static List<Finding> findings(Expr expression, String text, long scrapeMillis) {
    Rule query = new Rule.Recording("", expression, Labels.EMPTY, Map.of());
    RuleGroup group = new RuleGroup("", "", scrapeMillis, 0, 0, List.of(query));
    FindingCollector findings =
        new FindingCollector(
            expression,
            expression,
            group,
            ProblemLocator.of(text),
            new LintContext(scrapeMillis, List.of(group), List.of()));
    QUERY_CHECKS.forEach(check -> check.inspect(query, findings));
    return findings.all();
  }

  /** The findings of a rule, with their effects on a reader: itself, or an alert that reads it. */
  private static List<Finding> findings(
      List<Check> checks, Rule rule, RuleGroup group, Rule reader, LintContext context) {
    FindingCollector findings =
        new FindingCollector(
            rule.expression(), reader.expression(), group, ProblemLocator.of(rule), context);
    checks.forEach(check -> check.inspect(rule, findings));
    return findings.all();
  }
}
