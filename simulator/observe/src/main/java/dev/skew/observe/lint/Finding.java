package dev.skew.observe.lint;

import dev.skew.kernel.text.Problem;
import java.util.regex.Pattern;

/**
 * A problem that the linter found.
 *
 * @param problem the position and explanation
 * @param suggestion the suggested fix
 * @param isNote whether it is a guess or a remark, which does not affect the exit code
 * @param effect the proven consequence for the rule; {@code NONE} for a note
 * @param maySilence whether it is likely, but not proven, to keep the rule from ever firing
 */
public record Finding(
    LintKind kind,
    Problem problem,
    String suggestion,
    boolean isNote,
    Effect effect,
    boolean maySilence) {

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

  public Finding(LintKind kind, Problem problem, String suggestion, boolean isNote, Effect effect) {
    this(kind, problem, suggestion, isNote, effect, /* maySilence= */ false);
  }

  /** The name of the check, in kebab-case. */
  public String check() {
    return kind.label();
  }

  /** The explanation, for output that shows the effect separately. */
  public String reason() {
    return problem.message().replaceFirst("^" + Pattern.quote(CANNOT_FIRE_PREFIX), "");
  }

  /** The page that explains the check, as a path in the distribution and on a server. */
  public String page() {
    return kind.page();
  }

  Finding suggesting(String other) {
    return new Finding(kind, problem, other, isNote, effect, maySilence);
  }

  Finding withoutEffect() {
    return new Finding(kind, problem, suggestion, isNote, Effect.NONE);
  }

  @Override
  public String toString() {
    return "%s%s (%s)%n    suggestion: %s"
        .formatted(isNote ? "note: " : "", problem, check(), suggestion);
  }
}
