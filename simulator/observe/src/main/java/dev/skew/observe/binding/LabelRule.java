package dev.skew.observe.binding;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes the value of a label.
 *
 * @param template text with variables, such as {@code ${status}}
 * @param mappings the first that matches replaces the value
 * @param always the values whose series exist as soon as one series of the label does
 */
public record LabelRule(String template, List<Mapping> mappings, List<String> always) {

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

  /** Replaces a value that matches an expression. */
  public record Mapping(com.google.re2j.Pattern pattern, String value) {}

  public LabelRule {
    mappings = List.copyOf(mappings);
    always = List.copyOf(always);
  }

  /** A rule that only expands a template. */
  public static LabelRule of(String template) {
    return new LabelRule(template, List.of(), List.of());
  }

  public List<String> variables() {
    return VARIABLE.matcher(template).results().map(match -> match.group(1)).toList();
  }

  String valueOf(Map<String, String> variables) {
    String value =
        VARIABLE
            .matcher(template)
            .replaceAll(
                match -> Matcher.quoteReplacement(variables.getOrDefault(match.group(1), "")));
    return mappings.stream()
        .filter(each -> each.pattern().matches(value))
        .map(Mapping::value)
        .findFirst()
        .orElse(value);
  }
}
