package dev.skew.alerts.search;

/**
 * A violation of a property.
 *
 * @param description a short description
 * @param expectation the scenario expectation that it fails
 */
public record PropertyViolation(String description, String expectation) {}
