package dev.skew.training.lesson;

import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.runbook.Condition;
import dev.skew.rehearse.runbook.TypedText;
import dev.skew.rehearse.shell.ShellAnswer;
import java.util.Optional;

/**
 * What must happen during a step. An empty part requires nothing.
 *
 * @param typed a part of a shell line, which must succeed unless its output is given
 * @param printed a part of the output of that line
 * @param did a fault or operator action, by whichever tool or button
 * @param derived an action that is defined by the step's own commands
 * @param effect returns a series after the actions
 */
public record Goal(
    String typed,
    String printed,
    Optional<Condition.Performed> did,
    Optional<Derived> derived,
    Optional<Expr> effect) {

  static final Goal NONE = new Goal("", "", Optional.empty(), Optional.empty(), Optional.empty());

  /**
   * The changes that lines of {@code run} make.
   *
   * @param part selects the lines that contain it; empty for all
   * @param typed what the learner must type if those lines change nothing
   */
  public record Derived(String part, String typed) {}

  /** The goal of a step that has only its commands. */
  static Goal of(String run) {
    Derived all = new Derived("", run.lines().reduce("", (earlier, later) -> later));
    return new Goal("", "", Optional.empty(), Optional.of(all), Optional.empty());
  }

  /** Whether time alone cannot reach it. */
  public boolean needsAction() {
    return needsLine() || did.isPresent() || derived.isPresent();
  }

  boolean needsLine() {
    return !typed.isEmpty() || !printed.isEmpty();
  }

  boolean isMetBy(String line, ShellAnswer output) {
    boolean hasResult =
        printed.isEmpty() ? output.exitCode() == 0 : contains(output.text(), printed);
    return hasResult
        && (needsLine()
            ? contains(line, typed)
            : derived.filter(each -> contains(line, each.typed())).isPresent());
  }

  /** Whether a change is one that {@code did} describes. */
  boolean names(Change change) {
    return did.filter(each -> each.matches(change.line())).isPresent();
  }

  /** Whether a learner's change may take the place of one of the step's own. */
  boolean acceptsFor(Change expected, Change made) {
    return names(expected) ? made.hasEffectOf(expected) : made.resembles(expected);
  }

  /** Whether a learner's other repair may pass, because the step checks its effect. */
  boolean leavesToEffect(Change expected, Change made) {
    return effect.isPresent() && names(expected) && made.mayReplace(expected);
  }

  static boolean contains(String text, String part) {
    return TypedText.normalize(text).contains(TypedText.normalize(part));
  }
}
