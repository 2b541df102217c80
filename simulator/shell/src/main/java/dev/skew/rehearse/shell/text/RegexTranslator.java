package dev.skew.rehearse.shell.text;

import com.google.re2j.Pattern;
import dev.skew.rehearse.shell.text.Regex.Syntax;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;

/** Translates POSIX regular expressions, with the GNU extensions, to RE2 syntax. */
final class RegexTranslator {

  private static final java.util.regex.Pattern INTERVAL =
      java.util.regex.Pattern.compile("(\\d*)(,\\d*)?\\\\?}");

  private final String source;
  private final Syntax syntax;
  private final StringBuilder out = new StringBuilder();
  private final Deque<Integer> groups = new ArrayDeque<>();
  private int at;

  /** Where the last item that can be repeated starts in the output, or -1. */
  private int item = -1;

  private boolean isRepeated;

  private RegexTranslator(String source, Syntax syntax) {
    this.source = source;
    this.syntax = syntax;
  }

  static String toRe2(String source, Syntax syntax) {
    return switch (syntax) {
      case FIXED -> Pattern.quote(source);
      case PERL -> source;
      case BASIC, EXTENDED, AWK -> new RegexTranslator(source, syntax).translate();
    };
  }

  private String translate() {
    while (at < source.length()) {
      int c = next();
      boolean isEscaped = c == '\\';
      if (isEscaped) {
        if (at == source.length()) {
          throw new ToolException(2, "Trailing backslash");
        }
        c = next();
      }
      if ("+?|(){".indexOf(c) >= 0 && isEscaped == (syntax == Syntax.BASIC)) {
        operator(c);
      } else if (isEscaped) {
        escape(c);
      } else {
        plain(c);
      }
    }
    if (!groups.isEmpty()) {
      throw new ToolException(2, "Unmatched ( or \\(");
    }
    return out.toString();
  }

  private int next() {
    int c = source.codePointAt(at);
    at += Character.charCount(c);
    return c;
  }

  private void operator(int c) {
    switch (c) {
      case '(' -> {
        groups.push(out.length());
        anchor("(");
      }
      case ')' -> close();
      case '|' -> anchor("|");
      case '{' -> interval();
      default -> repeat(Character.toString(c));
    }
  }

  private void close() {
    if (!groups.isEmpty()) {
      out.append(')');
      item = groups.pop();
      isRepeated = false;
    } else if (syntax == Syntax.BASIC) {
      throw new ToolException(2, "Unmatched ) or \\)");
    } else {
      literal(')');
    }
  }

  private void interval() {
    Matcher bounds = INTERVAL.matcher(source).region(at, source.length());
    if (item >= 0
        && bounds.lookingAt()
        && (!bounds.group(1).isEmpty() || bounds.group(2) != null)) {
      at = bounds.end();
      String min = bounds.group(1).isEmpty() ? "0" : bounds.group(1);
      repeat("{" + min + (bounds.group(2) == null ? "" : bounds.group(2)) + "}");
    } else if (syntax == Syntax.BASIC && item >= 0) {
      throw new ToolException(2, "Unmatched \\{");
    } else {
      literal('{');
    }
  }

  private void repeat(String operator) {
    if (item < 0) {
      if (syntax != Syntax.EXTENDED) {
        literal(operator.charAt(0));
      }
      return;
    }
    if (isRepeated) {
      out.insert(item, "(?:").append(')');
    }
    out.append(operator);
    isRepeated = true;
  }

  private void plain(int c) {
    boolean isBasic = syntax == Syntax.BASIC;
    if (c == '*') {
      repeat("*");
    } else if (c == '.') {
      atom(".");
    } else if (c == '[') {
      atom(bracket());
    } else if (c == '^' && (!isBasic || item < 0)) {
      anchor("^");
    } else if (c == '$' && (!isBasic || isAtEndOfBranch())) {
      anchor("$");
    } else {
      literal(c);
    }
  }

  private boolean isAtEndOfBranch() {
    return at == source.length() || source.startsWith("\\)", at) || source.startsWith("\\|", at);
  }

  private void escape(int c) {
    switch (c) {
      case 'w', 'W', 's', 'S' -> atom("\\" + (char) c);
      case 'b', '<', '>', 'y' -> atom(c == 'y' && syntax != Syntax.AWK ? "y" : "\\b");
      case 'B' -> atom("\\B");
      case '`' -> anchor("\\A");
      case '\'' -> anchor("\\z");
      case '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
          throw ToolException.unsupported("a back-reference in a regular expression");
      default -> literal(syntax == Syntax.AWK ? Escapes.control(c) : c);
    }
  }

  private String bracket() {
    StringBuilder set = new StringBuilder("[");
    if (source.startsWith("^", at)) {
      set.append(source.charAt(at++));
    }
    for (int first = at; at < source.length(); ) {
      int classEnd = source.startsWith("[:", at) ? source.indexOf(":]", at) : -1;
      if (classEnd > 0) {
        set.append(source, at, classEnd + 2);
        at = classEnd + 2;
        continue;
      }
      if (source.startsWith("[=", at) || source.startsWith("[.", at)) {
        if (source.indexOf(source.charAt(at + 1) + "]", at + 2) > 0) {
          throw ToolException.unsupported("a collating element in a regular expression");
        }
      }
      int c = next();
      if (c == ']' && at - 1 > first) {
        return set.append(']').toString();
      }
      boolean isEscaped = c == '\\' && syntax == Syntax.AWK && at < source.length();
      c = isEscaped ? Escapes.control(next()) : c;
      boolean isSpecial = "[]\\^".indexOf(c) >= 0 || (isEscaped && c == '-');
      set.append(isSpecial ? "\\" : "").appendCodePoint(c);
    }
    throw new ToolException(2, "Unmatched [, [^, [:, [., or [=");
  }

  private void literal(int c) {
    atom(Pattern.quote(Character.toString(c)));
  }

  private void atom(String text) {
    item = out.length();
    isRepeated = false;
    out.append(text);
  }

  private void anchor(String text) {
    item = -1;
    out.append(text);
  }
}
