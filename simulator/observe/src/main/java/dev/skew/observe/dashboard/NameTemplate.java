package dev.skew.observe.dashboard;

import dev.skew.observe.telemetry.Labels;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names a series. <code>{a}</code> stands for the value of a label, <code>{a b}</code> for the
 * values of those that it has, and <code>{machine}</code> for the instance without its port.
 */
final class NameTemplate {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}]+)}");

  private NameTemplate() {}

  static String fill(String template, Labels labels) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(match -> Matcher.quoteReplacement(value(match.group(1), labels)));
  }

  private static String value(String names, Labels labels) {
    return names.equals("machine")
        ? labels.get("instance").replaceFirst(":[^:]*$", "")
        : Stream.of(names.split(" ", -1))
            .filter(labels::has)
            .map(labels::get)
            .collect(Collectors.joining(" "));
  }
}
