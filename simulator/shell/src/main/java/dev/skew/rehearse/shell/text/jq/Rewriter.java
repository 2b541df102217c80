package dev.skew.rehearse.shell.text.jq;

import dev.skew.rehearse.shell.text.ToolException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites what jq accepts and the library's parser does not: integer literals beyond a signed
 * long, and {@code if} without {@code else}.
 */
final class Rewriter {

  private static final int MAX_NESTING = 50;

  /** A comment, a field, a variable, a key, a word or number, or any character. */
  private static final Pattern CODE =
      Pattern.compile("#[^\\n]*+|[.$@]\\w++|\\w++(?:\\.\\w*+|:)?|.", Pattern.DOTALL);

  private static final Pattern STRING = Pattern.compile("\\\\?.", Pattern.DOTALL);

  /** An open construct in the filter. */
  private enum Open {
    PARENTHESIS,
    STRING,
    IF,
    ELSE
  }

  private final Deque<Open> open = new ArrayDeque<>();

  private Rewriter() {}

  static String rewrite(String source) {
    Rewriter rewriter = new Rewriter();
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < source.length()) {
      boolean isInString = rewriter.open.peek() == Open.STRING;
      Matcher token = (isInString ? STRING : CODE).matcher(source).region(at, source.length());
      at = token.lookingAt() ? token.end() : source.length();
      out.append(isInString ? rewriter.string(token.group()) : rewriter.code(token.group()));
      if (rewriter.open.size() > MAX_NESTING) {
        throw new ToolException(
            2, "the filter is nested more than " + MAX_NESTING + " levels deep");
      }
    }
    return out.toString();
  }

  private String string(String token) {
    if (token.equals("\"")) {
      open.pop();
    } else if (token.equals("\\(")) {
      open.push(Open.PARENTHESIS);
    }
    return token;
  }

  private String code(String token) {
    switch (token) {
      case "\"" -> open.push(Open.STRING);
      case "(", "{" -> open.push(Open.PARENTHESIS);
      case "if" -> open.push(Open.IF);
      case ")", "}" -> close(Open.PARENTHESIS);
      case "else" -> {
        if (close(Open.IF)) {
          open.push(Open.ELSE);
        }
      }
      case "end" -> {
        return !close(Open.ELSE) && close(Open.IF) ? " else . end" : token;
      }
      default -> {
        return token.matches("\\d{19,}") ? "(\"" + token + "\"|tonumber)" : token;
      }
    }
    return token;
  }

  private boolean close(Open expected) {
    return open.peek() == expected && open.remove(expected);
  }
}
