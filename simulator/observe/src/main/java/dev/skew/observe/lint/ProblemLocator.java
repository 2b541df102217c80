package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import org.jspecify.annotations.Nullable;

/** Maps offsets in a rule's fields to source positions. */
@FunctionalInterface
interface ProblemLocator {

  /**
   * Creates a problem at a position; returns null if the field is absent.
   *
   * @param offset the offset, in characters from the start of the field
   */
  @Nullable Problem problem(String field, int offset, String reason);

  /** Returns a locator for the fields of a rule in its file. */
  static ProblemLocator of(Rule rule) {
    return (field, offset, reason) -> {
      YamlValue source = rule.source().get(field);
      // The expression of a Grafana rule is a translation, whose offsets are not in the file.
      boolean isTranslated = rule.source().containsKey("data");
      return source == null ? null : source.problem(isTranslated ? 0 : offset, reason);
    };
  }

  /** Returns a locator for a standalone expression. */
  static ProblemLocator of(String expression) {
    return (field, offset, reason) -> {
      String before = expression.substring(0, offset);
      int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
      int column = offset - before.lastIndexOf('\n');
      return new Problem("", line, column, "", reason);
    };
  }
}
