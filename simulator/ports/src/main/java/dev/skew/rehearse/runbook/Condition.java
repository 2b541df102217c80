package dev.skew.rehearse.runbook;

import dev.skew.observe.promql.Expr;
import java.util.Arrays;

/** A condition, observable by a responder, that marks a step as done. */
public sealed interface Condition {

  /** Whether it is a responder's action rather than an effect. */
  default boolean isAction() {
    return this instanceof Performed || this instanceof Typed;
  }

  /**
   * An operator action appears in the audit log.
   *
   * @param action a command such as {@code chaos writes freeze}, with only the flags that must
   *     match
   */
  record Performed(String action) implements Condition {

    /** Whether an audit log line, which may have more flags, matches the action. */
    public boolean matches(String line) {
      String[] parts = action.split(" (?=--)");
      String padded = line + " ";
      return padded.startsWith(parts[0] + " ")
          && Arrays.stream(parts).allMatch(each -> padded.contains(each + " "));
    }
  }

  /**
   * A line was typed in a shell.
   *
   * @param text a substring of the line, ignoring case
   */
  record Typed(String text) implements Condition {}

  /** A PromQL expression returns a non-empty result, like that of an active alert. */
  record Promql(Expr expression) implements Condition {}

  /**
   * A SQL query returns the time since which the condition holds. The first result is kept.
   *
   * @param query may have one {@code ?}, for the time of the action or of the previous step
   */
  record Sql(String query) implements Condition {}

  /** An alert that fired has resolved. */
  record Resolved(String alert) implements Condition {}
}
