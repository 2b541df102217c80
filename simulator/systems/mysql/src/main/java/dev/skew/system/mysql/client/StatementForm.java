package dev.skew.system.mysql.client;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.mysql.server.ServerReport;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pattern of a statement that the MySQL client sends to one server, and its handler. */
record StatementForm(Pattern pattern, BiFunction<Matcher, ServerReport, Turn> handler) {

  /**
   * Declares a statement.
   *
   * @param regex the regex, without the terminator; case is ignored, and a space matches any
   *     whitespace
   */
  static StatementForm form(String regex, BiFunction<Matcher, ServerReport, Turn> handler) {
    return new StatementForm(
        Pattern.compile(regex.replace(" ", "\\s+"), Pattern.CASE_INSENSITIVE | Pattern.DOTALL),
        handler);
  }

  /** Declares a statement that is valid in MySQL but not simulated. */
  static StatementForm unsupported(String regex, String advice) {
    return form(regex, (match, server) -> MysqlActions.unsupported(advice));
  }

  /** The same statement preceded by a check, which throws to reject it. */
  StatementForm after(Runnable check) {
    return new StatementForm(
        pattern,
        (match, server) -> {
          check.run();
          return handler.apply(match, server);
        });
  }
}
