package dev.skew.monitoring.grafana;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment variables of a Grafana.
 *
 * @param isComplete whether it has no others
 */
record Environment(Map<String, String> variables, boolean isComplete) {
  static final Environment UNKNOWN = new Environment(Map.of(), /* isComplete= */ false);
  private static final String UNKNOWN_VALUE = "${VARIABLE}";

  /** Matches {@code $$}, {@code $__provider{NAME}}, {@code ${NAME}} and {@code $NAME}. */
  private static final Pattern REFERENCE =
      Pattern.compile("\\$(?:\\$|(?:__(\\w+))?\\{([^}]{1,500})}|([A-Za-z_]\\w*))");

  /** The variables of the container's own definition override those of the other Compose files. */
  static Environment of(Container container, boolean isComplete) {
    Map<String, String> variables = new TreeMap<>();
    for (ConfigFile definition : container.definitions()) {
      definition
          .entries("environment")
          .forEach(
              (name, value) ->
                  variables.putIfAbsent(
                      name, value.root().isEmpty() ? UNKNOWN_VALUE : value.text()));
      for (String assignment : definition.texts("environment")) {
        String[] sides = assignment.split("=", 2);
        variables.putIfAbsent(sides[0], sides.length == 2 ? sides[1] : UNKNOWN_VALUE);
      }
      for (ConfigFile entry : definition.items("env")) {
        variables.put(
            entry.text("name"), entry.has("valueFrom") ? UNKNOWN_VALUE : entry.text("value"));
      }
    }
    return new Environment(
        variables,
        isComplete && !container.hasSetting("env_file") && !container.hasSetting("envFrom"));
  }

  /** Returns an empty string unless the files set it. */
  String stated(String name) {
    return variables.getOrDefault(name, "");
  }

  /**
   * Replaces variables as Grafana does in a provisioning file. An unknown one becomes a
   * placeholder.
   */
  String expand(String text) {
    return REFERENCE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(valueOf(match)));
  }

  private String valueOf(MatchResult reference) {
    String provider = reference.group(1);
    String name = reference.group(2) == null ? reference.group(3) : reference.group(2);
    if (name == null) {
      return "$";
    }
    // The entry point of the image fills a variable from the file that NAME__FILE names.
    if ((provider != null && !provider.equals("env")) || variables.containsKey(name + "__FILE")) {
      return UNKNOWN_VALUE;
    }
    return variables.getOrDefault(name, isComplete ? "" : UNKNOWN_VALUE);
  }
}
