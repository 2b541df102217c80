package dev.skew.system.mysql;

import dev.skew.rehearse.shell.Turn;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A statement that the MySQL client sends to one server, and how that server answers it. */
record StatementForm(Pattern pattern, BiFunction<Matcher, ServerReport, Turn> answer) {

  /**
   * Declares a statement.
   *
   * @param regex without the terminator; case is ignored, and a space stands for any white space
   */
  static StatementForm of(String regex, BiFunction<Matcher, ServerReport, Turn> answer) {
    return new StatementForm(
        Pattern.compile(regex.replace(" ", "\\s+"), Pattern.CASE_INSENSITIVE | Pattern.DOTALL),
        answer);
  }

  /** The same statement after a check, which throws to refuse it. */
  StatementForm after(Runnable check) {
    return new StatementForm(
        pattern,
        (typed, server) -> {
          check.run();
          return answer.apply(typed, server);
        });
  }
}
