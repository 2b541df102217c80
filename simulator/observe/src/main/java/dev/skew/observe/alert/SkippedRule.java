package dev.skew.observe.alert;

/**
 * A rule that is not evaluated because its dialect is not supported.
 *
 * @param name the name of the alert or of the recorded metric
 * @param place the place, as {@code file:line:column}
 */
public record SkippedRule(String name, String place, String reason) {

  @Override
  public String toString() {
    return place + ": skipped " + name + ": " + reason;
  }
}
