package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import java.util.regex.Pattern;

/**
 * A problem that the linter found.
 *
 * @param check the name of the check, in kebab-case
 * @param problem the position and explanation
 * @param suggestion the suggested fix
 * @param isNote whether it is a guess or a remark, which does not affect the exit code
 * @param effect the proven consequence for the rule; {@code NONE} for a note
 */
public record Finding(
    String check, Problem problem, String suggestion, boolean isNote, Effect effect) {

  static final String CANNOT_FIRE_PREFIX = "cannot fire: ";

  /** What a problem does to an alert. */
  public enum Effect {
    CANNOT_FIRE,
    /** It can fire, but does not hold through the failure that it is for. */
    MISSES,
    ALWAYS_FIRES,
    /** It fires for much less than its threshold suggests. */
    NOISY,
    NONE
  }

  /** The explanation, for output that shows the effect separately. */
  public String reason() {
    return problem.message().replaceFirst("^" + Pattern.quote(CANNOT_FIRE_PREFIX), "");
  }

  /** The page that explains the check, as a path in the distribution and on a server. */
  public String page() {
    return "docs/checks/" + check + ".md";
  }

  Finding with(Effect other) {
    return new Finding(check, problem, suggestion, isNote, other);
  }

  @Override
  public String toString() {
    return "%s%s (%s)%n    suggestion: %s"
        .formatted(isNote ? "note: " : "", problem, check, suggestion);
  }
}
