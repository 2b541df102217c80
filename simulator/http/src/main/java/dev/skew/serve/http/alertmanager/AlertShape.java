package dev.skew.serve.http.alertmanager;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.serve.sandbox.FiringAlerts.Alert;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of an alert that decide whether Alertmanager accepts it.
 *
 * @param keys the sorted names of its labels and annotations
 */
public record AlertShape(String name, List<String> keys) {

  private static final Pattern CLASSIC_NAME = Pattern.compile("[a-zA-Z_]\\w*");

  static AlertShape of(Alert alert) {
    Map<String, String> labels = alert.labels().toMap();
    return of(labels.getOrDefault("alertname", ""), labels.keySet(), alert.annotations().keySet());
  }

  private static AlertShape of(String name, Set<String> labels, Set<String> annotations) {
    return new AlertShape(
        name, Stream.concat(labels.stream(), annotations.stream()).sorted().toList());
  }

  /** A note for each rule whose alerts an older Alertmanager would reject. */
  public static List<String> warnings(List<RuleGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(Rule.Alerting.class::isInstance)
        .map(Rule.Alerting.class::cast)
        .map(rule -> of(rule.name(), rule.labels().keySet(), rule.annotations().keySet()))
        .flatMap(shape -> shape.problem().map(text -> shape.name() + ": " + text).stream())
        .toList();
  }

  /** The message for the user after a rejection. */
  String rejection() {
    return "%s was rejected and is not sent again: %s"
        .formatted(name, problem().orElse("see the Alertmanager log for the reason"));
  }

  private Optional<String> problem() {
    return keys.stream()
        .filter(key -> !CLASSIC_NAME.matcher(key).matches())
        .findFirst()
        .map(
            key ->
                "the name '"
                    + key
                    + "' requires Alertmanager 0.27 or later; use only letters, digits and underscores");
  }
}
