package dev.skew.observe.pager;

import dev.skew.kernel.text.Problem;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Redacts file content that could be a misplaced credential from error messages. */
public final class Redaction {

  /** A key of another shape may be a value, as in <code>{url:https://host/token}</code>. */
  private static final Pattern ORDINARY_PATH =
      Pattern.compile(
          "(?:\\.?(?:[a-z_]{1,30}|stringData|msteamsv2_configs)(?:\\[\\d+])*+(?=\\.|$))*+");

  private static final Pattern WRONG_TYPE =
      Pattern.compile("(?s)^(must be a (?:map|list)), got (?!a map$|a list$|nothing$).*");
  private static final Pattern UNDEFINED =
      Pattern.compile("(?s)^(invalid YAML: found undefined (?:alias|tag handle)).*");
  private static final Pattern FOUND =
      Pattern.compile("(?s)^(invalid YAML: .*?),? but found(?! '<).*");

  private Redaction() {}

  public static Problem of(Problem problem) {
    String message = WRONG_TYPE.matcher(problem.message()).replaceFirst("$1, got text");
    message = UNDEFINED.matcher(message).replaceFirst("$1; quote values that start with * or !");
    message = FOUND.matcher(message).replaceFirst("$1");
    String path = problem.path();
    Matcher ordinary = ORDINARY_PATH.matcher(path);
    if (ordinary.lookingAt()) {
      path = ordinary.group();
    }
    return new Problem(problem.file(), problem.line(), problem.column(), path, message);
  }
}
