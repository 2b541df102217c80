package dev.skew.alerts.search;

import java.util.List;

/**
 * A violation of a property.
 *
 * @param description a short description
 * @param expectations the expectations that make a scenario fail at this violation
 */
public record PropertyViolation(String description, List<String> expectations) {

  public PropertyViolation {
    expectations = List.copyOf(expectations);
  }

  PropertyViolation(String description, String expectation) {
    this(description, List.of(expectation));
  }
}
