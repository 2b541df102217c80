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
 * @param effect returns a series after the actions
 */
public record Goal(
    String typed, String printed, Optional<Condition.Performed> did, Optional<Expr> effect) {

  static final Goal NONE = new Goal("", "", Optional.empty(), Optional.empty());

  /** Whether time alone cannot reach it. */
  public boolean needsAction() {
    return needsLine() || did.isPresent();
  }

  boolean needsLine() {
    return !typed.isEmpty() || !printed.isEmpty();
  }

  boolean isMetBy(String line, ShellAnswer output) {
    boolean hasResult =
        printed.isEmpty() ? output.exitCode() == 0 : contains(output.text(), printed);
    return needsLine() && contains(line, typed) && hasResult;
  }

  private static boolean contains(String text, String part) {
    return TypedText.normalize(text).contains(TypedText.normalize(part));
  }
}
