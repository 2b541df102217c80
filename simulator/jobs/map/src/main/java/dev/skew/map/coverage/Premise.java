package dev.skew.map.coverage;

/**
 * Something that an alert needs in order to notify, and that no input shows.
 *
 * @param subject the component or exporter for a target; otherwise the name of the rule
 */
public record Premise(Kind kind, String subject) {

  /** What is not known. */
  public enum Kind {
    /** Whether Prometheus scrapes a target. */
    TARGET,
    /** Whether Prometheus loads a rule, and its alerts arrive at the routing. */
    DELIVERY,
    /** Whether the alerts of a rule, whose severity Skew cannot rank, go to a pager. */
    PAGER,
    /** Whether the metrics of a rule mean in production what they mean in the simulation. */
    METRICS
  }
}
