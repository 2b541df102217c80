package dev.skew.system.mysql;

import dev.skew.rehearse.shell.Turn;
import java.util.function.Supplier;

/** Thrown when a statement fails; the message is the client's error output. */
final class StatementException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StatementException(String message) {
    super(message);
  }

  /** Runs a statement and converts a failure into the client's error output. */
  static Turn attempt(Supplier<Turn> statement) {
    try {
      return statement.get();
    } catch (StatementException e) {
      return Turn.fail(1, String.valueOf(e.getMessage()));
    }
  }

  /** An error with the general SQL state. */
  static StatementException error(int code, String text) {
    return new StatementException("ERROR " + code + " (HY000): " + text);
  }

  static StatementException unsupported(String advice) {
    return new StatementException("ERROR: not supported in the simulation; " + advice);
  }

  static StatementException syntax(String near) {
    return new StatementException(
        "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '"
            + near
            + "' at line 1");
  }
}
