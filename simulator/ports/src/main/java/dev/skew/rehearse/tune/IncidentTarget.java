package dev.skew.rehearse.tune;

import dev.skew.rehearse.scenario.ComposeFacts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A component of a scenario that a fault can hit.
 *
 * @param kind the kind, such as {@code service} or {@code workload}
 * @param component the name with which the responder of a drill blames it
 * @param values the variables for the texts of a catalog, which {@link Targets} lists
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

  /** The variable that marks a service with scheduled jobs of its own. */
  public static final String RUNS_JOBS = "runsJobs";

  /** The variable for the service that calls a dependency. */
  public static final String CALLING_SERVICE = "callingService";

  /** The variable for the fewest milliseconds that a fault of it must last. */
  static final String MIN_MILLIS = "minMillis";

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

  /** The time between the runs of a job; zero for any other target. */
  public Duration period() {
    return Duration.ofSeconds(Long.parseLong(values.getOrDefault(PERIOD, "0")));
  }

  /** What the failure of the component costs besides requests, such as unprocessed messages. */
  Optional<String> loss() {
    return Optional.ofNullable(values.get(LOSS));
  }

  /** Whether it is a whole component with scheduled jobs. */
  boolean runsJobs() {
    return part().isEmpty() && values.containsKey(RUNS_JOBS);
  }

  boolean hasAll(List<String> variables) {
    return values.keySet().containsAll(variables);
  }

  /** Whether it is at {@code PLACE} or {@code PLACE:PART}. */
  boolean isAt(String name) {
    return name.equals(place()) || name.equals(place() + ":" + part());
  }

  /** Whether it belongs to a data store or cluster, of which a scenario has only one. */
  public boolean isWholeRole() {
    return kind.equals(place()) || kind.startsWith(place() + "-");
  }

  /** Adds variables. Those that the target already has keep their values. */
  IncidentTarget withDefaults(Map<String, String> defaults) {
    Map<String, String> all = new TreeMap<>(defaults);
    all.putAll(values);
    return new IncidentTarget(kind, component, all, routine);
  }

  /**
   * The same target with a team's own names. If they run in containers, {@code containers} and
   * {@code callerContainers} list the Compose services of its component and of its caller, and
   * {@code container} is the first of the former.
   */
  IncidentTarget withNamesOf(ComposeFacts compose) {
    Map<String, String> all = new TreeMap<>(values);
    for (String variable : List.of("service", "dependency", "name", "host")) {
      all.computeIfPresent(variable, (key, name) -> compose.ownName(name));
    }
    all.put("container", servicesOf(place(), compose).split(" ", 2)[0]);
    all.put("containers", servicesOf(place(), compose));
    all.put("callerContainers", servicesOf(values.getOrDefault(CALLING_SERVICE, ""), compose));
    all.entrySet()
        .removeIf(each -> each.getValue().isEmpty() && !values.containsKey(each.getKey()));
    all.computeIfPresent("object", (key, object) -> "deployment/" + compose.ownName(place()));
    return new IncidentTarget(kind, component, all, routine);
  }

  private static String servicesOf(String component, ComposeFacts compose) {
    return compose.servicesOf(component).stream()
        .map(ComposeFacts.Service::name)
        .collect(Collectors.joining(" "));
  }

  String expand(String text) {
    return CatalogVariables.expand(text, values);
  }

  /**
   * Points a command at this target: a flag such as {@code --nodes} gets the value of the variable
   * with the same name.
   */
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
