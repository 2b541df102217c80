package dev.skew.rehearse.tune;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A component of a scenario that a fault can hit.
 *
 * @param kind such as {@code service} or {@code workload}
 * @param component what a claim names
 * @param values by the name of a variable, which can also be that of a flag
 * @param routine a command that changes the component harmlessly; empty for none
 */
public record IncidentTarget(
    String kind, String component, Map<String, String> values, String routine) {
  /** The variable for its service, workload or data store, if that is not {@link #component}. */
  public static final String PLACE = "place";

  /** The variable for an endpoint, a job or a dependency of that component. */
  public static final String PART = "part";

  /** The variable for the seconds between the runs of a job. */
  public static final String PERIOD = "period";

  /** The variable for what the failure of a component costs besides requests. */
  public static final String LOSS = "loss";

  private static final Pattern FLAG = Pattern.compile("(?<=--)(\\w+) (?!--)\\S+");

  public IncidentTarget {
    values = Map.copyOf(values);
  }

  public IncidentTarget(String kind, String component, Map<String, String> values) {
    this(kind, component, values, "");
  }

  /** The service, workload or data store that it belongs to. */
  public String place() {
    return values.getOrDefault(PLACE, component);
  }

  /** The endpoint, job or dependency; empty for the whole component. */
  public String part() {
    return values.getOrDefault(PART, "");
  }

  /** Whether it is at {@code PLACE} or {@code PLACE:PART}. */
  boolean isAt(String name) {
    return name.equals(place()) || name.equals(place() + ":" + part());
  }

  /** Whether it belongs to a data store or cluster, of which a scenario has only one. */
  public boolean isWholeRole() {
    return kind.equals(place()) || kind.startsWith(place() + "-");
  }

  /** A copy that also has the variables that it lacks. */
  IncidentTarget over(Map<String, String> defaults) {
    Map<String, String> all = new TreeMap<>(defaults);
    all.putAll(values);
    return new IncidentTarget(kind, component, all, routine);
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
