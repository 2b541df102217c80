package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds metrics and labels that current versions of an exporter no longer have. */
final class RemovedCheck implements RuleLint.Check {

  private static final String CHECK = "removed-metric";

  @Override
  public void inspect(Rule rule, RuleGroup group, FindingCollector findings) {
    LintContext context = findings.context();
    List<VectorSelector> all = ExprTrees.walk(rule.expression(), VectorSelector.class).toList();
    List<VectorSelector> removed =
        all.stream()
            .filter(each -> isRemoved(each, context) && !hasSuccessor(each, all, context))
            .toList();
    if (!removed.isEmpty()) {
      VectorSelector first =
          removed.stream().filter(each -> isDead(each, context)).findFirst().orElse(removed.get(0));
      KnownMetric known = context.known(first.metric());
      Expr fixed = ExprEdits.replaceSelectors(rule.expression(), each -> renamed(each, context));
      report(
          first,
          known,
          first.metric(),
          known.has("new") && removed.stream().allMatch(each -> isRenamed(each, context))
              ? findings.replacing(rule.expression(), fixed)
              : advice(known),
          findings);
    }
    checkLabels(rule.expression(), all, findings);
  }

  /** Reports the first old label of a rule that does not also use the new one. */
  private static void checkLabels(
      Expr expression, List<VectorSelector> all, FindingCollector findings) {
    List<String> used = ExprTrees.labelsUsed(expression).toList();
    // A rule that reads another metric may get the label from there, or from label_replace.
    boolean isJoined =
        ExprTrees.walk(expression, Expr.StringLiteral.class).findAny().isPresent()
            || all.stream().map(each -> each.metric().split("_", 2)[0]).distinct().count() > 1;
    for (VectorSelector selector : all) {
      for (String label : isJoined ? ExprTrees.labelsUsed(selector).toList() : used) {
        KnownMetric known = findings.context().removedLabel(selector.metric(), label);
        if (known.has("removed") && !used.contains(known.text("new"))) {
          String subject = "the label %s of %s".formatted(label, selector.metric());
          report(selector, known, subject, advice(known), findings);
          return;
        }
      }
    }
  }

  private static void report(
      VectorSelector where,
      KnownMetric known,
      String subject,
      String suggestion,
      FindingCollector findings) {
    String reason = known.text("removed") + " removed " + subject;
    if (known.has("unsure")) {
      findings.note(CHECK, where, reason, suggestion);
    } else {
      findings.add(where, new Flaw(CHECK, reason, suggestion));
    }
  }

  /** What to do about a removed metric or label, in words. */
  static String advice(KnownMetric known) {
    String advice =
        known.has("new") ? "use " + known.text("new") : "there is no direct replacement";
    return advice + (known.remark().isEmpty() ? "" : "; " + known.remark());
  }

  /** Whether a selector needs a metric or a label that has been gone for years. */
  static boolean isDead(VectorSelector selector, LintContext context) {
    return Stream.concat(
            Stream.of(context.known(selector.metric())).filter(any -> isRemoved(selector, context)),
            selector.matchers().stream()
                .filter(each -> !each.matches(""))
                .map(each -> context.removedLabel(selector.metric(), each.name())))
        .anyMatch(each -> each.has("removed") && !each.has("unsure"));
  }

  /** A profile can restore the old name. */
  private static boolean isRemoved(VectorSelector selector, LintContext context) {
    return context.known(selector.metric()).has("removed")
        && context.seriesOf(selector.metric()).isEmpty();
  }

  private static boolean hasSuccessor(
      VectorSelector old, List<VectorSelector> all, LintContext context) {
    String successor = context.known(old.metric()).text("new").split("\\{", 2)[0];
    return all.stream()
        .map(VectorSelector::metric)
        .filter(each -> !each.isEmpty() && !each.equals(old.metric()))
        .anyMatch(each -> each.equals(successor) || MetricFacts.areSameMetric(each, old.metric()));
  }

  /** A remark says how the replacement differs, such as in its unit. */
  private static boolean isRenamed(VectorSelector selector, LintContext context) {
    KnownMetric known = context.known(selector.metric());
    return isRemoved(selector, context) && known.has("new") && known.remark().isEmpty();
  }

  private static Expr renamed(VectorSelector old, LintContext context) {
    if (!isRenamed(old, context)) {
      return old;
    }
    String[] parts = context.known(old.metric()).text("new").split("[{=\"}]+", -1);
    List<LabelMatcher> matchers = new ArrayList<>(old.matchers());
    if (parts.length > 1) {
      matchers.add(LabelMatcher.equal(parts[1], parts[2]));
    }
    return new VectorSelector(parts[0], matchers, old.shift(), old.span());
  }
}
