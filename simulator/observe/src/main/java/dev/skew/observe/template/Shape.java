package dev.skew.observe.template;

import java.util.List;

/** A value in Alertmanager's templates of which only the type is known ({@code template.go}). */
enum Shape {
  NOTIFICATION("a notification"),
  /** The field {@code Alerts}, which is never empty. */
  ALL_ALERTS("a list of alerts"),
  SOME_ALERTS("a list of alerts"),
  NO_ALERTS("a list of alerts"),
  /** A list of alerts that may be empty. */
  MAYBE_ALERTS("a list of alerts"),
  ALERT("an alert"),
  LABELS("a map"),
  PAIRS("a list of pairs"),
  PAIR("a pair"),
  STRINGS("a list of strings"),
  STRING("a string"),
  INTEGER("an integer"),
  FLOAT("a floating-point number"),
  BOOLEAN("a Boolean"),
  TIME("a time"),
  /** The dot of a template that is called without one, and every field of that dot. */
  NOTHING("no value"),
  /** The type is not known either, so every use is accepted. */
  ANY("any value");

  private final String noun;

  Shape(String noun) {
    this.noun = noun;
  }

  /** The shape of a constant, or the shape itself. */
  static Shape of(Object value) {
    if (value instanceof Shape shape) {
      return shape;
    }
    if (value instanceof String) {
      return STRING;
    }
    if (value instanceof Long) {
      return INTEGER;
    }
    if (value instanceof Double) {
      return FLOAT;
    }
    return value instanceof Boolean ? BOOLEAN : ANY;
  }

  String noun() {
    return noun;
  }

  boolean isAlerts() {
    return List.of(ALL_ALERTS, SOME_ALERTS, NO_ALERTS, MAYBE_ALERTS).contains(this);
  }

  boolean isCollection() {
    return isAlerts() || List.of(LABELS, PAIRS, STRINGS).contains(this);
  }

  boolean isBasic() {
    return List.of(STRING, INTEGER, FLOAT, BOOLEAN).contains(this);
  }

  /** What {@code range} and {@code index} take from it. */
  Shape element() {
    return switch (this) {
      case ALL_ALERTS, SOME_ALERTS, NO_ALERTS, MAYBE_ALERTS -> ALERT;
      case LABELS, STRINGS -> STRING;
      case PAIRS -> PAIR;
      default -> ANY;
    };
  }
}
