package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import org.jspecify.annotations.Nullable;

/** Where things stand that something is to be said of. */
@FunctionalInterface
interface Places {

  /**
   * Says something of a place; null where the field is not there.
   *
   * @param offset in characters from the beginning of the field
   */
  @Nullable Problem problem(String field, int offset, String reason);

  /** The fields of a rule, in its file. */
  static Places of(Rule rule) {
    return (field, offset, reason) -> {
      YamlValue source = rule.source().get(field);
      // The expression of a Grafana rule is a translation, whose offsets are not in the file.
      boolean isTranslated = rule.source().containsKey("data");
      return source == null ? null : source.problem(isTranslated ? 0 : offset, reason);
    };
  }

  /** An expression that stands in no file. */
  static Places of(String expression) {
    return (field, offset, reason) -> {
      String before = expression.substring(0, offset);
      int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
      int column = offset - before.lastIndexOf('\n');
      return new Problem("", line, column, "", reason);
    };
  }
}
