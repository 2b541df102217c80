package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;

/**
 * A mistake.
 *
 * @param check the name of what was looked for, in kebab-case
 * @param problem where, and why it is one
 * @param better what to write instead
 */
public record Finding(String check, Problem problem, String better) {

  @Override
  public String toString() {
    return "%s (%s)%n    suggestion: %s".formatted(problem, check, better);
  }
}
