package dev.skew.rehearse.shell;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import java.util.List;

/** Lint hints for PromQL typed in the shell. */
public final class PromqlHints {

  /** The assumed scrape interval. */
  private static final long SCRAPE_MILLIS = 15_000;

  private PromqlHints() {}

  /** The rule linter's findings for a valid expression. */
  public static String hints(String expression) {
    String rule =
        "groups: [{name: typed, rules: [{record: typed, expr: %s}]}]"
            .formatted(JsonNodeFactory.instance.textNode(expression));
    try {
      List<Finding> findings =
          RuleLint.findings(RuleFile.read("typed", rule, RuleFile.Dialect.DEFAULT), SCRAPE_MILLIS);
      StringBuilder hints = new StringBuilder();
      for (Finding each : findings) {
        hints.append(
            "hint: %s%n      suggestion: %s%n"
                .formatted(each.problem().message(), each.suggestion()));
      }
      return hints.toString();
    } catch (BadFileException e) {
      return "";
    }
  }
}
