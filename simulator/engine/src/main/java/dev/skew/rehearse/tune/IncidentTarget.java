package dev.skew.rehearse.tune;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A component of a scenario that an incident can hit.
 *
 * @param kind such as {@code service} or {@code workload}
 * @param component what a claim names
 * @param values by the name of a variable, which can also be that of a flag
 * @param routine a command that changes the component harmlessly; empty for none
 */
public record IncidentTarget(
    String kind, String component, Map<String, String> values, String routine) {
  private static final Pattern FLAG = Pattern.compile("(?<=--)(\\w+) (?!--)\\S+");

  public IncidentTarget {
    values = Map.copyOf(values);
  }

  public IncidentTarget(String kind, String component, Map<String, String> values) {
    this(kind, component, values, "");
  }

  String expand(String text) {
    return FaultCatalog.expand(text, values);
  }

  /** Gives the flags of a command the values that have their names. */
  String aim(String command) {
    return FLAG.matcher(expand(command))
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    values.containsKey(match.group(1))
                        ? match.group(1) + " " + values.get(match.group(1))
                        : match.group()));
  }
}
