package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;

/**
 * A problem that the linter found.
 *
 * @param check the name of the check, in kebab-case
 * @param problem the position and explanation
 * @param suggestion the suggested fix
 */
public record Finding(String check, Problem problem, String suggestion) {

  @Override
  public String toString() {
    return "%s (%s)%n    suggestion: %s".formatted(problem, check, suggestion);
  }
}
