package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.syntax.Parser;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes SQL and PromQL that is typed without a command before it. */
final class QueryDetector {

  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?is)\\s*+(?:--[^\\n]*+\\n\\s*+)*+(?:(?:select|with)(?:\\s.*)?|(?:show|describe)\\s.*)");

  /** Comments and opening parentheses, the first name or number, and the rest. */
  private static final Pattern BEGINNING =
      Pattern.compile(
          "(?s)\\s*+(?:#[^\\n]*+\\n\\s*+)*+([\\s(]*+)-?([a-zA-Z_:][\\w:]*+|[\\d.]++)(.*)");

  private static final Pattern ASSIGNMENT = Pattern.compile("(?:\\[[^=\\n]*])?\\+?=(?!=)");
  private static final Pattern DEFINITION = Pattern.compile("\\s*\\(\\s*\\)\\s*(?:[{(]|$)");
  private static final Pattern BRACKET =
      Pattern.compile("\\(|\\[\\d|\\{\\s*(?:$|}|\\w+\\s*[=!]|\")");
  private static final Pattern AGGREGATION = Pattern.compile("\\s+(?:(?:by|without)\\s*)?\\(");
  private static final Pattern OPERATION =
      Pattern.compile(
          "\\s*(?:[-+*/%^<>](?:\\s|$)|[=!<>]=|[*/<>]\\d+(?:\\.\\d+)?\\s*$)|[*/+^<>]\\w|\\s+(?:and|or|unless|offset)\\b|\\s+\\{\\w+\\s*[=!]");
  private static final Pattern CONTINUATION =
      Pattern.compile(
          "(?s)\\s*(?:[-+*/]\\s*[(\\d]|[-+*/]\\s+\\w|(?:and|or|unless)\\b\\s*[(\\w]).*");
  private static final Pattern OPEN_END =
      Pattern.compile("(?s).*(?:[-+*/,]|\\b(?:and|or|unless|by|without))\\s*");

  private QueryDetector() {}

  /**
   * Whether a line is SQL.
   *
   * @param isCommand whether a name is that of a tool, builtin, function or alias
   */
  static boolean isStatement(String line, Predicate<String> isCommand) {
    Matcher first = BEGINNING.matcher(line);
    boolean isShell =
        first.matches()
            && (isCommand.test(first.group(2))
                || DEFINITION.matcher(first.group(3)).lookingAt()
                || line.matches("(?s)\\s*select \\w+ in .*\\bdo\\b.*"));
    return !isShell && STATEMENT.matcher(line).matches();
  }

  /** Whether a line is PromQL. One that would also be a meaningful shell command is not. */
  static boolean isExpression(String line, Predicate<String> isCommand) {
    Matcher first = BEGINNING.matcher(line);
    if (!first.matches()) {
      return false;
    }
    String name = first.group(2);
    String rest = first.group(3).stripTrailing();
    if (name.equals("time") && rest.startsWith("()")) {
      return true;
    }
    if (Parser.KEYWORDS.contains(name)
        || ASSIGNMENT.matcher(rest).lookingAt()
        || DEFINITION.matcher(rest).lookingAt()
        || isArithmetic(first.group(1), line)) {
      return false;
    }
    if (BRACKET.matcher(rest).lookingAt()) {
      return true;
    }
    if (isCommand.test(name)) {
      return false;
    }
    boolean isNumber = name.matches("[\\d.]+");
    boolean isMetric =
        name.contains("_") || name.contains(":") || name.equals("up") || name.equals("ALERTS");
    return AGGREGATION.matcher(rest).lookingAt()
        || (isMetric && rest.isEmpty())
        || ((isMetric || (isNumber && !rest.matches("(?s)[<>].*")))
            && OPERATION.matcher(rest).lookingAt());
  }

  private static boolean isArithmetic(String opening, String line) {
    if (!opening.startsWith("((")) {
      return false;
    }
    try {
      Parser.parse(line);
      return true;
    } catch (SyntaxException e) {
      return false;
    }
  }

  /** Whether a line continues the previous expression, as the docs wrap them. */
  static boolean isContinuation(String text) {
    return CONTINUATION.matcher(text).matches();
  }

  /** Whether an expression has an open bracket, or an operator without its right side. */
  static boolean isUnfinished(String expression) {
    int depth = 0;
    char quote = 0;
    for (int i = 0; i < expression.length(); i++) {
      char c = expression.charAt(i);
      if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '"' || c == '\'') {
        quote = c;
      } else if ("([{".indexOf(c) >= 0) {
        depth++;
      } else if (")]}".indexOf(c) >= 0) {
        depth--;
      }
    }
    return depth > 0 || OPEN_END.matcher(expression).matches();
  }
}
