package dev.skew.observe.lint;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Trait.Removal;
import dev.skew.observe.lint.Trait.Successor;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.ExprEdits;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds metrics and labels that current versions of an exporter no longer have. */
final class RemovedCheck implements RuleLint.Check {

  private static final LintKind CHECK = LintKind.REMOVED_METRIC;

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    List<VectorSelector> all = ExprTrees.walk(rule.expression(), VectorSelector.class).toList();
    checkMetrics(rule.expression(), all, findings);
    checkLabels(rule.expression(), all, findings);
  }

  /** Reports one removed metric of a rule, preferably one that is certain to be gone. */
  private static void checkMetrics(
      Expr expression, List<VectorSelector> all, FindingCollector findings) {
    LintContext context = findings.context();
    List<VectorSelector> removed =
        all.stream().filter(each -> lacksFallback(each, all, context)).toList();
    if (removed.isEmpty()) {
      return;
    }
    VectorSelector reported =
        removed.stream().filter(each -> isDead(each, context)).findFirst().orElse(removed.get(0));
    Removal removal = removalOf(reported, context).orElseThrow();
    String suggestion = removal.advice();
    if (removed.stream().allMatch(each -> newNameOf(each, context).isPresent())) {
      Expr fixed = ExprEdits.replaceSelectors(expression, each -> renamed(each, context));
      suggestion = findings.replacing(expression, fixed);
    }
    report(reported, removal, reported.metric(), suggestion, findings);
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
        Removal removal = findings.context().removedLabel(selector.metric(), label).orElse(null);
        if (removal != null && used.stream().noneMatch(removal::isReplacedBy)) {
          String subject = "the label %s of %s".formatted(label, selector.metric());
          report(selector, removal, subject, removal.advice(), findings);
          return;
        }
      }
    }
  }

  private static void report(
      VectorSelector where,
      Removal removal,
      String subject,
      String suggestion,
      FindingCollector findings) {
    String reason = removal.release() + " removed " + subject;
    if (removal.isUncertain() && !findings.context().server().storesUnchanged(removal.exporter())) {
      findings.noteLikelyEmpty(CHECK, where, reason, suggestion);
    } else if (removal.appliesTo(findings.context().server()) == ServerFacts.Holds.PERHAPS) {
      findings.addLikelyEmpty(CHECK, where, reason, suggestion);
    } else {
      findings.add(where, new Flaw(CHECK, reason, suggestion));
    }
  }

  /** Whether a selector needs a metric or a label that has been gone for years. */
  static boolean isDead(VectorSelector selector, LintContext context) {
    Stream<Removal> ofRequiredLabels =
        selector.matchers().stream()
            .filter(matcher -> !matcher.matches(""))
            .flatMap(matcher -> context.removedLabel(selector.metric(), matcher.name()).stream());
    return Stream.concat(removalOf(selector, context).stream(), ofRequiredLabels)
        .anyMatch(
            removal ->
                !removal.isUncertain()
                    && removal.appliesTo(context.server()) == ServerFacts.Holds.YES);
  }

  /** The removal of a selector's metric, unless the team's profile restores the old name. */
  private static Optional<Removal> removalOf(VectorSelector selector, LintContext context) {
    Optional<Removal> removal = context.known(selector.metric()).trait(Removal.class);
    return removal.isPresent() && context.seriesOf(selector.metric()).isEmpty()
        ? removal.filter(each -> each.appliesTo(context.server()) != ServerFacts.Holds.NO)
        : Optional.empty();
  }

  /** Whether a rule reads a removed metric without its successor, unlike {@code old or new}. */
  private static boolean lacksFallback(
      VectorSelector old, List<VectorSelector> all, LintContext context) {
    Removal removal = removalOf(old, context).orElse(null);
    if (removal == null) {
      return false;
    }
    return all.stream()
        .map(VectorSelector::metric)
        .filter(name -> !name.isEmpty() && !name.equals(old.metric()))
        .noneMatch(
            name -> removal.isReplacedBy(name) || MetricFacts.areSameMetric(name, old.metric()));
  }

  /** Returns empty unless the metric was only renamed. */
  private static Optional<Successor> newNameOf(VectorSelector selector, LintContext context) {
    return removalOf(selector, context).flatMap(Removal::directSuccessor);
  }

  private static Expr renamed(VectorSelector old, LintContext context) {
    Successor successor = newNameOf(old, context).orElse(null);
    if (successor == null) {
      return old;
    }
    List<LabelMatcher> matchers = new ArrayList<>(old.matchers());
    successor.matcher().ifPresent(matchers::add);
    return new VectorSelector(successor.name(), matchers, old.shift(), old.span());
  }
}
