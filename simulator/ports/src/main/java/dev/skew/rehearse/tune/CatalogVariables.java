package dev.skew.rehearse.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the variables in the texts of a catalog.
 *
 * <p>{@code ${service}} gives a value as it is. The following forms scale a fault to its target,
 * and give a whole number of at least 1:
 *
 * <ul>
 *   <li>{@code ${4*cores}} multiplies a number by a value.
 *   <li>{@code ${600/work}} divides a number by a value.
 *   <li>{@code ${0.9*limit-memory}} also subtracts a second value from the result.
 * </ul>
 */
final class CatalogVariables {

  private static final Pattern VARIABLE =
      Pattern.compile(
          "\\$\\{(?:(?<number>[0-9.]+)(?<operator>[*/]))?(?<name>\\w+)(?:-(?<subtracted>\\w+))?}");

  private CatalogVariables() {}

  /**
   * A variable without a value stays in the text, because the entry, the target and the plan each
   * supply some.
   */
  static String expand(String text, Map<String, String> values) {
    Matcher variable = VARIABLE.matcher(text);
    StringBuilder expanded = new StringBuilder();
    while (variable.find()) {
      variable.appendReplacement(expanded, Matcher.quoteReplacement(valueOf(variable, values)));
    }
    return variable.appendTail(expanded).toString();
  }

  static List<String> namesIn(String text) {
    List<String> names = new ArrayList<>();
    Matcher variable = VARIABLE.matcher(text);
    while (variable.find()) {
      names.add(variable.group("name"));
    }
    return names;
  }

  static boolean remainIn(String text) {
    return text.contains("${");
  }

  private static String valueOf(Matcher variable, Map<String, String> values) {
    String value = values.get(variable.group("name"));
    String subtractedName = variable.group("subtracted");
    String subtracted = subtractedName == null ? "0" : values.get(subtractedName);
    if (value == null || subtracted == null) {
      return variable.group();
    }
    if (variable.group("number") == null) {
      return value;
    }
    double number = Double.parseDouble(variable.group("number"));
    double operand = Double.parseDouble(value);
    double scaled = variable.group("operator").equals("*") ? number * operand : number / operand;
    return Long.toString(Math.max(1, Math.round(scaled - Double.parseDouble(subtracted))));
  }
}
