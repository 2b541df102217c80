package dev.skew.observe.template;

import java.util.List;
import java.util.Optional;

/** The data with which a template is tried. Its labels and annotations can have any values. */
public enum SampleNotification {
  /** The first notification of a group. */
  ONE_FIRING_ALERT,
  /** Any notification of an integration without {@code send_resolved}. */
  FIRING_ALERTS,
  ANY_ALERTS;

  /** The value of a field or a method; empty if Go cannot evaluate it. */
  Optional<Object> member(Shape owner, String name, int release) {
    return switch (owner) {
      case NOTIFICATION -> ofNotification(name, release);
      case ALL_ALERTS -> ofAlerts(name);
      case ALERT -> ofAlert(name);
      case LABELS -> Optional.of(ofLabels(name));
      case PAIRS ->
          name.equals("String")
              ? Optional.of(Shape.STRING)
              : among(name, Shape.STRINGS, "Names", "Values");
      case PAIR -> among(name, Shape.STRING, "Name", "Value");
      case STRINGS -> among(name, Shape.STRING, "Join");
      case TIME -> Optional.of(name.equals("Format") ? Shape.STRING : Shape.ANY);
      case NOTHING, ANY -> Optional.of(owner);
      default -> Optional.empty();
    };
  }

  /** The result of {@code len}. */
  Object lengthOf(Shape list) {
    if (list == Shape.NO_ALERTS) {
      return 0L;
    }
    return this == ONE_FIRING_ALERT && list.isAlerts() ? Long.valueOf(1) : Shape.INTEGER;
  }

  private Optional<Object> ofNotification(String name, int release) {
    return switch (name) {
      case "Status" -> Optional.of(status());
      case "Alerts" -> Optional.of(Shape.ALL_ALERTS);
      case "Receiver", "ExternalURL" -> Optional.of(Shape.STRING);
      case "GroupLabels", "CommonLabels", "CommonAnnotations" -> Optional.of(Shape.LABELS);
      case "NotificationReason" -> release >= 32 ? Optional.of(Shape.STRING) : Optional.empty();
      case "RouteLabels" -> release >= 34 ? Optional.of(Shape.LABELS) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private Optional<Object> ofAlerts(String name) {
    if (this == ANY_ALERTS) {
      return among(name, Shape.MAYBE_ALERTS, "Firing", "Resolved");
    }
    return name.equals("Firing")
        ? Optional.of(Shape.SOME_ALERTS)
        : among(name, Shape.NO_ALERTS, "Resolved");
  }

  private Optional<Object> ofAlert(String name) {
    return switch (name) {
      case "Status" -> Optional.of(status());
      case "Labels", "Annotations" -> Optional.of(Shape.LABELS);
      case "StartsAt", "EndsAt" -> Optional.of(Shape.TIME);
      case "GeneratorURL", "Fingerprint" -> Optional.of(Shape.STRING);
      default -> Optional.empty();
    };
  }

  /** A missing label is an empty string. */
  private static Shape ofLabels(String name) {
    return switch (name) {
      case "SortedPairs" -> Shape.PAIRS;
      case "Remove" -> Shape.LABELS;
      case "Names", "Values" -> Shape.STRINGS;
      default -> Shape.STRING;
    };
  }

  private Object status() {
    return this == ANY_ALERTS ? Shape.STRING : "firing";
  }

  private static Optional<Object> among(String name, Shape result, String... names) {
    return List.of(names).contains(name) ? Optional.of(result) : Optional.empty();
  }
}
