package dev.skew.observe.alert;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds variables such as {@code ${LIMIT}}, which a deployment fills in before a rule is loaded.
 */
final class DeploymentVariables {
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{[A-Za-z_][^{}]{0,200}}|\\$\\([A-Z]\\w*\\)|\\$[A-Z][A-Z0-9_]+");

  private DeploymentVariables() {}

  /** Skips the current rule if one of its durations has a variable. */
  static void requireNoneIn(String duration) {
    VARIABLE.matcher(duration).results().findFirst().ifPresent(DeploymentVariables::skip);
  }

  /**
   * Skips the current rule if its expression cannot be parsed because of a variable at this offset.
   */
  static void requireNoneAt(String expression, int offset) {
    VARIABLE
        .matcher(expression)
        .results()
        .filter(each -> each.start() <= offset + 1 && offset <= each.end())
        .findFirst()
        .ifPresent(DeploymentVariables::skip);
  }

  private static void skip(MatchResult variable) {
    throw new UnsupportedRuleException(
        variable.group() + " is not filled in; substitute it first, as envsubst does");
  }
}
