package dev.skew.observe.template;

import dev.skew.observe.template.TemplateToken.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into text and action tokens ({@code text/template/parse}). */
final class Lexer {

  private static final String OPEN = "{{";
  private static final String CLOSE = "}}";

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<field>\\.[\\p{L}_][\\p{L}\\p{Nd}_]*)"
              + "|(?<variable>\\$[\\p{L}\\p{Nd}_]*)"
              + "|(?<number>[+-]?(?:[0-9]|\\.[0-9])(?:[0-9a-fA-FxXoO_.pP]|(?<=[eEpP])[+-])*)"
              + "|(?<word>[\\p{L}_][\\p{L}\\p{Nd}_]*)"
              + "|(?<string>\"(?:[^\"\\\\\n]++|\\\\.)*+\"|`[^`]*`)"
              + "|(?<character>'(?:[^'\\\\\n]++|\\\\.)++')"
              + "|(?<sign>:=|[|(),.=])");

  private final String text;
  private final List<TemplateToken> tokens = new ArrayList<>();
  private int position;
  private boolean trimsNext;

  private Lexer(String text) {
    this.text = text;
  }

  static List<TemplateToken> tokens(String text) {
    return new Lexer(text).read();
  }

  private List<TemplateToken> read() {
    while (position < text.length()) {
      int open = text.indexOf(OPEN, position);
      int end = open < 0 ? text.length() : open;
      boolean trims = open >= 0 && isTrimMarker(open + 2);
      addText(end, trims);
      position = end;
      if (open >= 0) {
        position += trims ? 3 : 2;
        action(open);
      }
    }
    tokens.add(new TemplateToken(Kind.END, "", text.length(), /* followsSpace= */ true));
    return tokens;
  }

  /** A dash is a trim marker only next to whitespace; {@code {{-3}}} is a number. */
  private boolean isTrimMarker(int at) {
    return text.startsWith("-", at)
        && at + 1 < text.length()
        && Character.isWhitespace(text.charAt(at + 1));
  }

  private void addText(int end, boolean trimsEnd) {
    String content = text.substring(position, end);
    content = trimsNext ? content.stripLeading() : content;
    content = trimsEnd ? content.stripTrailing() : content;
    if (!content.isEmpty()) {
      tokens.add(new TemplateToken(Kind.TEXT, content, position, /* followsSpace= */ false));
    }
  }

  private void action(int open) {
    if (comment(open)) {
      return;
    }
    tokens.add(new TemplateToken(Kind.OPEN, OPEN, open, /* followsSpace= */ false));
    while (true) {
      int before = position;
      skipSpace();
      if (position == text.length()) {
        throw new TemplateException(open, "unclosed action");
      }
      boolean followsSpace = position > before;
      trimsNext = followsSpace && text.startsWith("-" + CLOSE, position);
      if (trimsNext || text.startsWith(CLOSE, position)) {
        tokens.add(new TemplateToken(Kind.CLOSE, CLOSE, position, followsSpace));
        position += trimsNext ? 3 : 2;
        return;
      }
      readToken(followsSpace);
    }
  }

  private void skipSpace() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
  }

  private boolean comment(int open) {
    int start = position;
    skipSpace();
    if (!text.startsWith("/*", position)) {
      position = start;
      return false;
    }
    int end = text.indexOf("*/", position);
    if (end < 0) {
      throw new TemplateException(open, "unclosed comment");
    }
    position = end + 2;
    trimsNext =
        text.startsWith("-" + CLOSE, position + 1) && Character.isWhitespace(text.charAt(position));
    position += trimsNext ? 2 : 0;
    if (!text.startsWith(CLOSE, position)) {
      throw new TemplateException(open, "comment ends before closing delimiter");
    }
    position += 2;
    return true;
  }

  private void readToken(boolean followsSpace) {
    Matcher matcher = TOKEN.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      char c = text.charAt(position);
      throw new TemplateException(
          position,
          c == '"' || c == '`' || c == '\''
              ? "unterminated quoted string"
              : "unexpected %s in action".formatted(Character.getName(c)));
    }
    tokens.add(new TemplateToken(kind(matcher), matcher.group(), position, followsSpace));
    position = matcher.end();
  }

  /** Each group of {@link #TOKEN} is named after its kind. */
  private static Kind kind(Matcher matcher) {
    return EnumSet.range(Kind.FIELD, Kind.SIGN).stream()
        .filter(kind -> matcher.group(kind.name().toLowerCase(Locale.ROOT)) != null)
        .findFirst()
        .orElseThrow();
  }
}
