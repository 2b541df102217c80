package dev.skew.observe.pager;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.LabelMatcher.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses a list of matchers as Alertmanager does by default ({@code matcher/compat}): both the
 * classic and the UTF-8 syntax are accepted, and the classic one wins if they disagree.
 */
final class MatcherParser {

  private static final String OPERATOR = "(=~|=|!=|!~)";
  private static final Pattern CLASSIC =
      Pattern.compile("\\s*+([a-zA-Z_:][a-zA-Z0-9_:]*+)\\s*+" + OPERATOR + "(?s)(.*)");

  private static final String TOKEN =
      "\\s*+(\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|[^\\s{}!=~,\\\\\"'`]++)\\s*+";
  private static final Pattern UTF8 =
      Pattern.compile(TOKEN + OPERATOR + TOKEN + "(?:,\\s*+|\\z)", Pattern.UNICODE_CHARACTER_CLASS);

  private MatcherParser() {}

  /**
   * Parses text such as <code>{team="data", severity=~"p.*"}</code>.
   *
   * @throws IllegalArgumentException with the reason
   */
  static List<LabelMatcher> parse(String text) {
    try {
      return classic(text);
    } catch (IllegalArgumentException classicError) {
      try {
        return utf8(text);
      } catch (IllegalArgumentException utf8Error) {
        // Prefer an invalid regular expression, which has a cause, to a syntax error.
        throw utf8Error.getCause() == null ? classicError : utf8Error;
      }
    }
  }

  /** Unlike in Prometheus 3, {@code .} does not match a newline. */
  static LabelMatcher matcher(Kind kind, String name, String value) {
    try {
      return LabelMatcher.of(kind, name, value, /* dotAll= */ false);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("invalid regular expression: " + e.getMessage(), e);
    }
  }

  private static List<LabelMatcher> classic(String text) {
    String list =
        text.substring(text.startsWith("{") ? 1 : 0, text.length() - (text.endsWith("}") ? 1 : 0));
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String each : splitAtCommas(list)) {
      Matcher parts = CLASSIC.matcher(each);
      if (!parts.matches()) {
        throw malformed(text);
      }
      matchers.add(
          matcher(kind(parts.group(2)), parts.group(1), classicValue(parts.group(3).trim())));
    }
    return matchers;
  }

  private static List<String> splitAtCommas(String list) {
    List<String> parts = new ArrayList<>();
    boolean isQuoted = false;
    boolean isEscaped = false;
    int start = 0;
    for (int i = 0; i < list.length(); i++) {
      char c = list.charAt(i);
      if (c != ',') {
        isQuoted ^= c == '"' && !isEscaped;
        isEscaped = c == '\\' && !isEscaped;
      } else if (!isQuoted) {
        parts.add(list.substring(start, i));
        start = i + 1;
      }
    }
    String last = list.substring(start).strip();
    if (!last.isEmpty()) {
      parts.add(last);
    }
    return parts;
  }

  /** An unknown escape, such as {@code \d}, keeps its backslash. */
  private static String classicValue(String raw) {
    boolean isQuoted = raw.startsWith("\"");
    StringBuilder value = new StringBuilder();
    int position = isQuoted ? 1 : 0;
    while (position < raw.length() && raw.charAt(position) != '"') {
      char c = raw.charAt(position++);
      int escape =
          c == '\\' && position < raw.length() ? "n\"\\".indexOf(raw.charAt(position)) : -1;
      value.append(escape < 0 ? c : "\n\"\\".charAt(escape));
      position += escape < 0 ? 0 : 1;
    }
    if (position != raw.length() - (isQuoted ? 1 : 0)) {
      throw new IllegalArgumentException(
          "unbalanced double quote in a matcher; quote the whole value and write \\\" inside it");
    }
    return value.toString();
  }

  private static List<LabelMatcher> utf8(String text) {
    String list = text.strip();
    if (list.startsWith("{") && list.endsWith("}")) {
      list = list.substring(1, list.length() - 1).strip();
    }
    List<LabelMatcher> matchers = new ArrayList<>();
    Matcher parts = UTF8.matcher(list);
    for (int position = 0; position < list.length(); position = parts.end()) {
      if (!parts.region(position, list.length()).lookingAt()) {
        throw malformed(text);
      }
      matchers.add(matcher(kind(parts.group(2)), unquote(parts.group(1)), unquote(parts.group(3))));
    }
    return matchers;
  }

  private static String unquote(String token) {
    String text =
        token.startsWith("\"")
            ? Quotes.unescape(token.substring(1, token.length() - 1), '"')
            : token;
    if (!UTF_8.newEncoder().canEncode(text)) {
      throw malformed(token);
    }
    return text;
  }

  private static Kind kind(String operator) {
    return Stream.of(Kind.values())
        .filter(each -> each.operator().equals(operator))
        .findFirst()
        .orElseThrow();
  }

  private static IllegalArgumentException malformed(String text) {
    return new IllegalArgumentException(
        "must be matchers such as severity=\"page\" or team=~\"data|infra\", got "
            + YamlNodes.shorten(text));
  }
}
