package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Errors;
import java.util.function.Function;
import java.util.function.Supplier;

/** An error that ends a statement, or the connection. */
final class SqlError extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** psql shows this much of the line with the error, and at least the margin after it. */
  private static final int EXCERPT_WIDTH = 60;

  private static final int EXCERPT_MARGIN = 10;

  private static final String ERROR = "ERROR:  ";
  private static final String LOST =
      """
      server closed the connection unexpectedly
      \tThis probably means the server terminated abnormally
      \tbefore or while processing the request.
      connection to server was lost""";

  private final String details;
  private final int offset;
  private final boolean isFatal;

  SqlError(String message) {
    this(ERROR + message, "", -1, /* isFatal= */ false);
  }

  private SqlError(String headline, String details, int offset, boolean isFatal) {
    super(headline, null, false, false);
    this.details = details;
    this.offset = offset;
    this.isFatal = isFatal;
  }

  /** A feature of the real server that Skew lacks. */
  static SqlError notSimulated(String what) {
    return new SqlError(what + " is not simulated").hint("man psql lists what Skew supports.");
  }

  /** A name that the real server may or may not know. */
  static SqlError unknown(String what) {
    return notSimulated(what + " does not exist or");
  }

  /** An error in the words of the simulated server, with its severity. */
  static SqlError of(String text) {
    if (text.startsWith("FATAL:") || text.equals(Errors.CLOSED)) {
      return new SqlError((text.equals(Errors.CLOSED) ? "" : text + "\n") + LOST, "", -1, true);
    }
    return new SqlError(text.startsWith(ERROR) ? text.substring(ERROR.length()) : text);
  }

  static SqlError connectionLost() {
    return of(Errors.CLOSED);
  }

  SqlError hint(String text) {
    return new SqlError(headline(), details + "\nHINT:  " + text, offset, isFatal);
  }

  /** The same error at an offset of the statement; -1 for none. */
  SqlError at(int position) {
    return new SqlError(headline(), details, position, isFatal);
  }

  boolean isFatal() {
    return isFatal;
  }

  private String headline() {
    return String.valueOf(getMessage());
  }

  /** The text that psql prints. */
  String report(String statement) {
    return headline()
        + (offset < 0 || offset > statement.length() ? "" : excerpt(statement))
        + details;
  }

  private String excerpt(String statement) {
    int lineStart = statement.lastIndexOf('\n', offset - 1) + 1;
    int lineEnd = (statement + "\n").indexOf('\n', offset);
    int end = Math.min(lineEnd, Math.max(lineStart + EXCERPT_WIDTH, offset + EXCERPT_MARGIN));
    int start = Math.max(lineStart, end - EXCERPT_WIDTH);
    long line = statement.chars().limit(offset).filter(each -> each == '\n').count() + 1;
    String prefix = "LINE " + line + ": " + (start > lineStart ? "..." : "");
    return "\n%s%s%s\n%s^"
        .formatted(
            prefix,
            statement.substring(start, end).replace('\t', ' '),
            end < lineEnd ? "..." : "",
            " ".repeat(prefix.length() + offset - start));
  }

  /** Runs work, and handles an error in it or in any of its continuations. */
  static Turn attempt(Supplier<Turn> work, Function<SqlError, Turn> handler) {
    Turn turn;
    try {
      turn = work.get();
    } catch (SqlError e) {
      return handler.apply(e);
    }
    if (turn instanceof Turn.Act act) {
      return new Turn.Act(
          act.line(),
          act.isInjection(),
          act.isAnswered(),
          outcome -> attempt(() -> act.then().apply(outcome), handler));
    }
    if (turn instanceof Turn.Sleep sleep) {
      return new Turn.Sleep(sleep.time(), () -> attempt(sleep.then(), handler));
    }
    return turn instanceof Turn.Offload offload
        ? Steps.continuing(offload, then -> attempt(then, handler))
        : turn;
  }
}
