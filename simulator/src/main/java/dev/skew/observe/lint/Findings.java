package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import java.util.List;

/** Takes what is found in one rule or query, and knows its places. */
final class Findings {

  private final Places places;
  private final LintContext context;
  private final List<Finding> into;

  Findings(Places places, LintContext context, List<Finding> into) {
    this.places = places;
    this.context = context;
    this.into = into;
  }

  long scrapeMillis() {
    return context.scrapeMillis();
  }

  LintContext context() {
    return context;
  }

  /** A mistake in the rule's expression. */
  void add(String check, Expr where, String reason, String better) {
    add(check, "expr", where.span().start(), reason, better);
  }

  /** A mistake in another field of the rule. */
  void add(String check, String field, int offset, String reason, String better) {
    Problem problem = places.problem(field, offset, reason);
    if (problem != null) {
      into.add(new Finding(check, problem, better));
    }
  }

  void add(String check, YamlValue where, int offset, String reason, String better) {
    into.add(new Finding(check, where.problem(offset, reason), better));
  }
}
