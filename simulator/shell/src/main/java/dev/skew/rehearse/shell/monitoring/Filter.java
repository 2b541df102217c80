package dev.skew.rehearse.shell.monitoring;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Label matchers as amtool and the Alertmanager API take them. */
final class Filter {

  private static final Pattern MATCHER =
      Pattern.compile("\\s*([a-zA-Z_]\\w*)\\s*(=~|!=|!~|=)\\s*(.*?)\\s*", Pattern.DOTALL);

  private static final Pattern PART = Pattern.compile("(?:\"(?:\\\\.|[^\"])*+\"|[^,])++");

  private Filter() {}

  /**
   * Parses one matcher per word, or a list in braces. A first word without an operator is the name
   * of an alert.
   *
   * @throws IllegalArgumentException for a malformed matcher
   */
  static List<LabelMatcher> parse(List<String> words) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String word : words) {
      if (word.startsWith("{") && word.endsWith("}")) {
        PART.matcher(word.substring(1, word.length() - 1))
            .results()
            .forEach(part -> matchers.add(matcher(part.group())));
      } else {
        boolean isName = matchers.isEmpty() && !MATCHER.matcher(word).matches();
        matchers.add(matcher(isName ? "alertname=" + word : word));
      }
    }
    return matchers;
  }

  static LabelMatcher matcher(String text) {
    Matcher parts = MATCHER.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("bad matcher format: " + text);
    }
    String value = parts.group(3);
    if (value.length() > 1 && value.startsWith("\"") && value.endsWith("\"")) {
      value = value.substring(1, value.length() - 1).replaceAll("\\\\([\\\\\"])", "$1");
    }
    LabelMatcher.Kind kind =
        Stream.of(LabelMatcher.Kind.values())
            .filter(each -> each.operator().equals(parts.group(2)))
            .findFirst()
            .orElseThrow();
    return LabelMatcher.of(kind, parts.group(1), value);
  }

  static boolean matches(List<LabelMatcher> matchers, Labels labels) {
    return matchers.stream().allMatch(each -> each.matches(labels));
  }

  static String format(List<LabelMatcher> matchers, String separator) {
    return matchers.stream()
        .map(each -> each.name() + each.kind().operator() + TextNode.valueOf(each.value()))
        .collect(Collectors.joining(separator));
  }

  /** Formats labels as {@code name="value"}, separated by spaces. */
  static String format(Map<String, String> labels) {
    return new TreeMap<>(labels)
        .entrySet().stream()
            .map(each -> each.getKey() + "=" + TextNode.valueOf(each.getValue()))
            .collect(Collectors.joining(" "));
  }
}
