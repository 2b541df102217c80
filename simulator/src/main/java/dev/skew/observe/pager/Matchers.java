package dev.skew.observe.pager;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.LabelMatcher.Kind;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Conditions on labels, all of which must hold, in the three ways in which files write them. */
final class Matchers {

  private static final Pattern ONE =
      Pattern.compile(
          "\\s*(?<name>[a-zA-Z_:][a-zA-Z0-9_:]*)\\s*(?<how>=~|!~|!=|=)\\s*"
              + "(?:\"(?<quoted>(?:[^\"\\\\]|\\\\.)*)\"|(?<bare>[^\",{}]*?))\\s*(?:,|$)");

  private Matchers() {}

  /**
   * Reads the matchers of a map.
   *
   * @param prefix of the keys: {@code source_} or {@code target_}, or nothing
   */
  static List<LabelMatcher> read(Map<String, YamlValue> fields, String prefix) {
    List<LabelMatcher> matchers = new ArrayList<>();
    YamlValue list = fields.get(prefix + "matchers");
    if (list != null) {
      list.items().forEach(each -> parse(each, matchers));
    }
    YamlValue equal = fields.get(prefix + "match");
    if (equal != null) {
      equal
          .entries()
          .forEach((name, value) -> add(value, Kind.EQUAL, name, value.text(), matchers));
    }
    YamlValue regex = fields.get(prefix + "match_re");
    if (regex != null) {
      regex
          .entries()
          .forEach((name, value) -> add(value, Kind.MATCH, name, value.text(), matchers));
    }
    return matchers;
  }

  /** One text may hold several, between braces or not: {@code {team="data", severity=~"p.*"}}. */
  private static void parse(YamlValue value, List<LabelMatcher> into) {
    String text = value.text().strip();
    boolean hasBraces = text.startsWith("{") && text.endsWith("}");
    String list = hasBraces ? text.substring(1, text.length() - 1) : text;
    Matcher matcher = ONE.matcher(list);
    int place = 0;
    while (place < list.length()) {
      if (!matcher.region(place, list.length()).lookingAt()) {
        value.reject(
            "must be matchers such as severity=\"page\" or team=~\"data|infra\", got " + text);
        return;
      }
      String quoted = matcher.group("quoted");
      String wanted = quoted == null ? matcher.group("bare") : Quotes.unescape(quoted, '"');
      add(value, kind(matcher.group("how")), matcher.group("name"), wanted, into);
      place = matcher.end();
    }
  }

  private static Kind kind(String operator) {
    for (Kind kind : Kind.values()) {
      if (kind.operator().equals(operator)) {
        return kind;
      }
    }
    throw new AssertionError(operator);
  }

  private static void add(
      YamlValue where, Kind kind, String name, String value, List<LabelMatcher> into) {
    try {
      into.add(LabelMatcher.of(kind, name, value));
    } catch (IllegalArgumentException e) {
      where.reject("invalid regular expression: " + e.getMessage());
    }
  }

  static boolean match(List<LabelMatcher> matchers, Labels labels) {
    return matchers.stream().allMatch(each -> each.matches(labels));
  }
}
