package dev.skew.system.mysql.status;

import dev.skew.rehearse.shell.Turn;
import java.util.function.Supplier;

/** Thrown when a statement fails; the message is the client's error output. */
public final class StatementException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StatementException(String message) {
    super(message);
  }

  /** Runs a statement and converts a failure into the client's error output. */
  public static Turn attempt(Supplier<Turn> statement) {
    try {
      return statement.get();
    } catch (StatementException e) {
      return Turn.fail(1, String.valueOf(e.getMessage()));
    }
  }

  /** An error with the general SQL state. */
  public static StatementException error(int code, String text) {
    return new StatementException("ERROR " + code + " (HY000): " + text);
  }

  public static StatementException unsupported(String advice) {
    return new StatementException("ERROR: not supported in the simulation; " + advice);
  }

  public static StatementException syntax(String near) {
    return new StatementException(
        "ERROR 1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '"
            + near
            + "' at line 1");
  }
}
