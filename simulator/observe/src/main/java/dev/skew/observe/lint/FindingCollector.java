package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.promql.Expr;
import java.util.ArrayList;
import java.util.List;

/** Collects the findings of one rule or query, with their source positions. */
final class FindingCollector {

  private final Expr expression;
  private final Expr reader;
  private final RuleGroup group;
  private final ProblemLocator locator;
  private final LintContext context;
  private final Fixes fixes;
  private final List<Finding> findings = new ArrayList<>();

  /**
   * Creates a collector for the findings in an expression.
   *
   * @param reader that expression, or that of an alert that reads it; effects refer to it
   */
  FindingCollector(
      Expr expression, Expr reader, RuleGroup group, ProblemLocator locator, LintContext context) {
    this.expression = expression;
    this.reader = reader;
    this.group = group;
    this.locator = locator;
    this.context = context;
    this.fixes = new Fixes(expression);
  }

  List<Finding> all() {
    return fixes.completed(findings);
  }

  RuleGroup group() {
    return group;
  }

  LintContext context() {
    return context;
  }

  /** Whether the reader never returns a series. */
  boolean cannotFire() {
    return context.ranges().of(reader).isEmpty();
  }

  /** Whether the reader would never return a series if a part had these values. */
  boolean cannotFire(Expr part, Range values) {
    return context.ranges().assuming(reader, part, values).isEmpty();
  }

  /** What a comparison that is always true, or never, does to the reader. */
  Effect effectOf(Expr comparison, boolean isAlwaysTrue) {
    if (isAlwaysTrue) {
      return ExprTrees.alternatives(reader).contains(comparison)
          ? Effect.ALWAYS_FIRES
          : Effect.NONE;
    }
    return cannotFire(comparison, Range.EMPTY) ? Effect.CANNOT_FIRE : Effect.NONE;
  }

  /** The text of the whole expression after a change to one part of it. */
  String replacing(Expr part, Expr replacement) {
    return fixes.replacing(part, replacement);
  }

  /** Whether a part is inside an operand of vector matching, so that its labels must not change. */
  boolean isMatched(Expr part) {
    return ExprTrees.walk(expression, Expr.Binary.class)
        .filter(each -> each.children().stream().allMatch(ExprTrees::isVector))
        .flatMap(each -> each.children().stream())
        .anyMatch(operand -> ExprTrees.contains(operand, part));
  }

  /** Adds a finding about a part that returns no series. */
  void add(Expr where, Flaw flaw) {
    boolean isAlwaysAbsent =
        ExprTrees.alternatives(reader).stream()
            .map(Comparison::unfiltered)
            .filter(each -> ExprTrees.isCall(each, ConditionCheck.ABSENCE))
            .anyMatch(each -> context.ranges().of(each.children().get(0)).isEmpty());
    Effect otherwise = isAlwaysAbsent ? Effect.ALWAYS_FIRES : Effect.NONE;
    add(
        flaw.check(),
        cannotFire() ? Effect.CANNOT_FIRE : otherwise,
        where,
        flaw.reason(),
        flaw.replacement() == null ? flaw.suggestion() : replacing(where, flaw.replacement()));
  }

  /** Adds a finding in the rule's expression. */
  void add(LintKind check, Effect effect, Expr where, String reason, String suggestion) {
    Problem problem = locator.problem("expr", where.span().start(), reason);
    if (problem != null) {
      add(check, effect, problem, suggestion);
    }
  }

  void add(LintKind check, Effect effect, Problem problem, String suggestion) {
    findings.add(new Finding(check, problem, suggestion, /* isNote= */ false, effect));
  }

  void add(Finding finding) {
    findings.add(finding);
  }

  /** Adds a finding about a part that returns no series, unless something unusual is the case. */
  void addLikelyEmpty(LintKind check, Expr where, String reason, String suggestion) {
    suspect(where, new Flaw(check, reason, suggestion), /* isNote= */ false);
  }

  /** Adds a guess that a part returns no series. */
  void noteLikelyEmpty(LintKind check, Expr where, String reason, String suggestion) {
    suspect(where, new Flaw(check, reason, suggestion), /* isNote= */ true);
  }

  private void suspect(Expr where, Flaw flaw, boolean isNote) {
    Problem problem = locator.problem("expr", where.span().start(), flaw.reason());
    if (problem != null) {
      add(
          new Finding(
              flaw.check(), problem, flaw.suggestion(), isNote, Effect.NONE, isNeeded(where)));
    }
  }

  /** A reader is taken to need its recording rules, unless it has alternative conditions. */
  private boolean isNeeded(Expr part) {
    return context.ranges().assuming(expression, part, Range.EMPTY).isEmpty()
        && (reader.equals(expression) || ExprTrees.alternatives(reader).size() == 1);
  }

  /** Adds a guess or a remark about the rule's expression. */
  void note(LintKind check, Expr where, String reason, String suggestion) {
    note(check, "expr", where.span().start(), reason, suggestion);
  }

  void note(LintKind check, String field, int offset, String reason, String suggestion) {
    Problem problem = locator.problem(field, offset, reason);
    if (problem != null) {
      findings.add(new Finding(check, problem, suggestion, /* isNote= */ true, Effect.NONE));
    }
  }
}
