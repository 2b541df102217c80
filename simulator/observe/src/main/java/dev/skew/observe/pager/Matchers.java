package dev.skew.observe.pager;

import dev.skew.kernel.text.YamlFields;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.LabelMatcher.Kind;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads, evaluates and formats the {@code matchers}, {@code match} and {@code match_re} conditions.
 */
final class Matchers {

  private static final Pattern CLASSIC_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

  private Matchers() {}

  /**
   * Reads the matchers of a map.
   *
   * @param prefix the prefix of the keys: {@code source_}, {@code target_} or empty
   */
  static List<LabelMatcher> read(Map<String, YamlValue> fields, String prefix) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (YamlValue each : YamlFields.items(fields, prefix + "matchers")) {
      try {
        matchers.addAll(MatcherParser.parse(each.text()));
      } catch (IllegalArgumentException e) {
        each.reject(String.valueOf(e.getMessage()));
      }
    }
    GoYaml.entries(fields.get(prefix + "match"))
        .forEach((name, value) -> add(Kind.EQUAL, name, value, matchers));
    GoYaml.entries(fields.get(prefix + "match_re"))
        .forEach((name, value) -> add(Kind.MATCH, name, value, matchers));
    return matchers;
  }

  private static void add(Kind kind, String name, YamlValue value, List<LabelMatcher> into) {
    if (!CLASSIC_NAME.matcher(name).matches()) {
      value.rejectKey("invalid label name; use matchers for names with special characters");
    }
    if (kind == Kind.MATCH && value.isEmpty()) {
      value.reject("a regular expression is required; write '' to match an absent label");
    }
    try {
      into.add(MatcherParser.matcher(kind, name, GoYaml.text(value)));
    } catch (IllegalArgumentException e) {
      value.reject(String.valueOf(e.getMessage()));
    }
  }

  static boolean match(List<LabelMatcher> matchers, Labels labels) {
    return matchers.stream().allMatch(each -> each.matches(labels));
  }

  /** Uses only the escapes that the classic and the UTF-8 syntax share. */
  static String format(LabelMatcher matcher) {
    String name = matcher.name();
    return (CLASSIC_NAME.matcher(name).matches() ? name : quote(name))
        + matcher.kind().operator()
        + quote(matcher.value());
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
