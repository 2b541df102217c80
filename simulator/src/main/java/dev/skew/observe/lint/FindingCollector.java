package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import java.util.List;

/** Collects the findings of one rule or query, with their source positions. */
final class FindingCollector {

  private final ProblemLocator locator;
  private final LintContext context;
  private final List<Finding> findings;

  FindingCollector(ProblemLocator locator, LintContext context, List<Finding> findings) {
    this.locator = locator;
    this.context = context;
    this.findings = findings;
  }

  long scrapeMillis() {
    return context.scrapeMillis();
  }

  LintContext context() {
    return context;
  }

  /** Adds a finding in the rule's expression. */
  void add(String check, Expr where, String reason, String suggestion) {
    add(check, "expr", where.span().start(), reason, suggestion);
  }

  /** Adds a finding in another field of the rule. */
  void add(String check, String field, int offset, String reason, String suggestion) {
    Problem problem = locator.problem(field, offset, reason);
    if (problem != null) {
      findings.add(finding(check, problem, suggestion));
    }
  }

  void add(String check, YamlValue where, int offset, String reason, String suggestion) {
    findings.add(finding(check, where.problem(offset, reason), suggestion));
  }

  private static Finding finding(String check, Problem problem, String suggestion) {
    Finding.Effect effect =
        switch (check) {
          case "always-fires" -> Finding.Effect.ALWAYS_FIRES;
          case "no-buckets" -> Finding.Effect.CANNOT_FIRE;
          case "own-partner" -> Finding.Effect.NOISY;
          default -> Finding.Effect.NONE;
        };
    return new Finding(check, problem, suggestion, check.equals("rate-of-gauge"), effect);
  }
}
