package dev.skew.rehearse.shell.text.awk;

import dev.skew.rehearse.shell.text.Escapes;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a program into tokens on demand, since only the parser knows where a regex can start. */
final class Lexer {

  enum Kind {
    NUMBER,
    STRING,
    NAME,
    /** A keyword, an operator or a line break. */
    SYMBOL,
    END
  }

  private static final int MAX_NESTING = 100;

  private static final Set<String> KEYWORDS =
      Set.of(
          ("BEGIN END function func if else while for do break continue next nextfile exit return"
                  + " delete in getline print printf switch BEGINFILE ENDFILE")
              .split(" "));

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?:[ \\t\\r]|\\\\\\n|#[^\\n]*+)*+"
              + "(?:(?<number>(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][-+]?\\d+)?)"
              + "|(?<name>[A-Za-z_]\\w*)"
              + "|\"(?<string>(?:[^\"\\\\\\n]|\\\\.)*+)\""
              + "|(?<symbol>\\*\\*=?|&&|\\|\\||\\+\\+|--|>>|!~|[-+*/%^<>=!]=|.)|\\z)",
          Pattern.DOTALL);

  private static final Pattern REGEX =
      Pattern.compile("/((?:\\[\\^?+]?+(?:\\[:\\w+:]|\\\\.|[^]\\n])*+]|\\\\.|[^/\\n])*+)/");

  private final String source;
  private Kind kind = Kind.END;
  private String text = "";
  private int start;
  private int end;
  private int nesting;

  Lexer(String source) {
    this.source = source;
    seek(0);
  }

  Kind kind() {
    return kind;
  }

  String text() {
    return text;
  }

  int position() {
    return start;
  }

  /** Makes the first token at or after a position the current one. */
  void seek(int position) {
    Matcher token = TOKEN.matcher(source).region(position, source.length());
    kind = Kind.END;
    text = "";
    start = source.length();
    end = token.lookingAt() ? token.end() : start;
    if (token.group("number") != null) {
      set(Kind.NUMBER, token.group("number"));
    } else if (token.group("name") != null) {
      set(KEYWORDS.contains(token.group("name")) ? Kind.SYMBOL : Kind.NAME, token.group("name"));
    } else if (token.group("symbol") != null) {
      set(Kind.SYMBOL, token.group("symbol"));
      text = text.replace("**", "^");
    } else if (token.group("string") != null) {
      set(Kind.STRING, Escapes.expand(token.group("string")));
      start = token.start("string") - 1;
    }
  }

  private void set(Kind newKind, String newText) {
    kind = newKind;
    text = newText;
    start = end - newText.length();
  }

  String take() {
    String taken = text;
    seek(end);
    return taken;
  }

  String takeName() {
    if (kind != Kind.NAME) {
      throw error();
    }
    return take();
  }

  String takeRegex() {
    Matcher regex = REGEX.matcher(source).region(start, source.length());
    if (!regex.lookingAt()) {
      throw error();
    }
    seek(regex.end());
    return regex.group(1);
  }

  /** Whether a parenthesis follows without a space, as in a call of a user's function. */
  boolean touchesParenthesis() {
    return source.startsWith("(", end);
  }

  boolean is(String... symbols) {
    for (String symbol : symbols) {
      if (kind == Kind.SYMBOL && text.equals(symbol)) {
        return true;
      }
    }
    return false;
  }

  boolean accept(String... symbols) {
    boolean isPresent = is(symbols);
    if (isPresent) {
      take();
    }
    return isPresent;
  }

  void expect(String symbol) {
    if (!accept(symbol)) {
      throw error();
    }
  }

  void skip(String... symbols) {
    while (is(symbols)) {
      take();
    }
  }

  void enter() {
    if (++nesting > MAX_NESTING) {
      throw new ToolException(2, "program is nested more than " + MAX_NESTING + " levels deep");
    }
  }

  void leave() {
    nesting--;
  }

  ToolException error() {
    if (is("switch", "BEGINFILE", "ENDFILE", "@")) {
      return ToolException.unsupported("the gawk extension " + text);
    }
    if (is("|")) {
      return ToolException.unsupported("a pipe inside an awk program");
    }
    long line = 1 + source.substring(0, start).chars().filter(c -> c == '\n').count();
    String near = describeToken();
    return new ToolException(2, "line " + line + ": syntax error at or near " + near);
  }

  private String describeToken() {
    if (kind == Kind.END) {
      return "end of file";
    }
    return is("\n") ? "end of line" : text;
  }
}
